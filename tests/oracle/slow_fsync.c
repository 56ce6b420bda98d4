/* Preloaded into a server by costs.py. Its fsync of a log then takes FSYNC_MS, whatever the disk is,
 * and makes nothing durable. Tracing the server would slow down much more than this one call. */
#include <unistd.h>

int fdatasync(int file) {
    (void)file;
    usleep(FSYNC_MS * 1000);
    return 0;
}
