import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.RetryForever;

/** Creates a znode with Curator's retries, which meet that znode if the first reply is lost. */
class CreateOnce {
    public static void main(String[] args) throws Exception {
        RetryForever retry = new RetryForever(200);
        try (CuratorFramework client = CuratorFrameworkFactory.builder()
                .connectString(args[0]).retryPolicy(retry).ensembleTracker(false).build()) {
            client.start();
            client.create().forPath("/once");
        }
    }
}
