import java.util.Properties;
import org.apache.zookeeper.server.quorum.QuorumPeerConfig;

/**
 * Prints for each zoo.cfg one line: "accepted", or "refused" and the reason. No server is started.
 *
 * <pre>java -cp "$(python3 server.py classpath)" Parse.java FILE...</pre>
 */
public class Parse {
    public static void main(String[] files) {
        Properties flags = (Properties) System.getProperties().clone();
        for (String file : files) {
            // The parser keeps some settings in static fields, and turns unknown ones into system properties.
            System.setProperties((Properties) flags.clone());
            QuorumPeerConfig.setStandaloneEnabled(true);
            QuorumPeerConfig.setReconfigEnabled(false);
            System.out.println(verdict(file).replaceAll("\\p{Cntrl}", " "));
        }
    }

    private static String verdict(String file) {
        QuorumPeerConfig config = new QuorumPeerConfig();
        try {
            config.parse(file);
        } catch (Exception refused) {
            return "refused " + (refused.getCause() == null ? refused : refused.getCause());
        }
        // A member checks this right after the parser.
        boolean isStranger = config.isDistributed() && !config.getServers().containsKey(config.getServerId());
        return isStranger ? "refused because its myid is no member" : "accepted";
    }
}
