import java.util.Scanner;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.retry.RetryForever;

/** Takes and releases Curator's lock as its input says. Its arguments are a connect string and a session timeout in milliseconds. */
class CuratorLock {
    public static void main(String[] args) throws Exception {
        int timeout = Integer.parseInt(args[1]);
        try (CuratorFramework client = CuratorFrameworkFactory.newClient(args[0], timeout, timeout, new RetryForever(200))) {
            client.getConnectionStateListenable().addListener((source, state) -> System.out.println("state " + state));
            client.start();
            InterProcessMutex lock = new InterProcessMutex(client, "/lock");
            for (Scanner input = new Scanner(System.in); input.hasNextLine(); ) {
                if (input.nextLine().equals("acquire")) {
                    lock.acquire();
                    System.out.println("acquired");
                } else {
                    lock.release();
                    System.out.println("released");
                }
            }
        }
    }
}
