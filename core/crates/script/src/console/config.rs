//! Extracts the version and the servers' client addresses from the ensemble's configuration, as `config -c` prints them.
//!
//! In ZooKeeper: `ConfigUtils.getClientConfigStr`.

/// Formats the data of `/zookeeper/config` as `version host:port,host:port`. In the data, the address for clients follows the `;`:
///
/// ```text
///   server.1=a.example:2888:3888:participant;0.0.0.0:2181
///   version=100000000                         └ what a client needs
/// ```
/// The real `zkCli.sh` lists the servers in hash order. Here they keep the order of the text.
pub(crate) fn for_clients(text: &str) -> String {
    let pairs = || text.lines().filter_map(|line| line.split_once('='));
    let version = pairs().find(|(key, _)| key.trim() == "version");
    let version = version.map_or("", |(_, value)| value.trim());
    let servers = pairs().filter(|(key, _)| key.trim().starts_with("server."));
    let addresses: Vec<String> = servers
        .filter_map(|(_, value)| client_address(value))
        .collect();
    format!("{version} {}", addresses.join(","))
}

/// The client address after the `;`. A port alone means every address of the host.
fn client_address(server: &str) -> Option<String> {
    let (_, client) = server.trim().split_once(';')?;
    Some(match client.contains(':') {
        true => client.to_owned(),
        false => format!("0.0.0.0:{client}"),
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn clients_learn_addresses_and_the_version() {
        let text = "server.1=a:2888:3888:participant;2181\n\
                    server.2=b:2888:3888:observer;b:2182\n\
                    server.3=c:2888:3888\n\
                    version=1f";
        assert_eq!(for_clients(text), "1f 0.0.0.0:2181,b:2182");
        assert_eq!(for_clients(""), " ");
    }
}
