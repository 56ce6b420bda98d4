//! Controls Firefox over its Marionette protocol: JSON messages on a TCP connection, each prefixed with its length and a
//! colon.

use std::cell::RefCell;
use std::error::Error;
use std::fs;
use std::io::{BufRead, BufReader, Read, Write};
use std::net::TcpStream;
use std::path::Path;

use serde_json::{Value, json};

use super::{PATIENCE, Process, Session, command, poll};

/// The Firefox preferences that are set to false. All but the last three enable network requests in the background.
const OFF: [&str; 24] = [
    "app.normandy.enabled",
    "app.update.enabled",
    "browser.newtabpage.enabled",
    "browser.region.update.enabled",
    "browser.safebrowsing.blockedURIs.enabled",
    "browser.safebrowsing.downloads.enabled",
    "browser.safebrowsing.malware.enabled",
    "browser.safebrowsing.phishing.enabled",
    "browser.search.update",
    "browser.topsites.contile.enabled",
    "datareporting.healthreport.uploadEnabled",
    "datareporting.policy.dataSubmissionEnabled",
    "datareporting.usage.uploadEnabled",
    "dom.push.connection.enabled",
    "extensions.getAddons.cache.enabled",
    "extensions.systemAddon.update.enabled",
    "extensions.update.enabled",
    "media.gmp-manager.updateEnabled",
    "network.captive-portal-service.enabled",
    "network.connectivity-service.enabled",
    "toolkit.telemetry.enabled",
    // The download panel would cover the page.
    "browser.download.alwaysOpenPanel",
    // A test ends before spare processes and the optimising compiler pay off.
    "dom.ipc.processPrelaunch.enabled",
    "javascript.options.wasm_optimizingjit",
];

pub(super) struct Firefox {
    connection: RefCell<BufReader<TcpStream>>,
    process: Process,
}

impl Firefox {
    pub(super) fn start(home: &Path) -> Result<Self, String> {
        let firefox = Self::connect(home).map_err(|error| error.to_string())?;
        firefox.send("NewSession", "", &json!({}))?;
        Ok(firefox)
    }

    fn connect(home: &Path) -> Result<Self, Box<dyn Error>> {
        let profile = home.join("profile");
        fs::create_dir(&profile)?;
        fs::write(profile.join("user.js"), preferences(home))?;
        let spawn = |program| {
            command(program, home)?
                .args(["--headless", "--marionette", "--no-remote", "--profile"])
                .arg(&profile)
                // Without this variable, a release build of Firefox ignores the preference that disables its remote
                // settings server.
                .env("MOZ_REMOTE_SETTINGS_DEVTOOLS", "1")
                .env("MOZ_CRASHREPORTER_DISABLE", "1")
                .spawn()
        };
        let mut process = Process(spawn("firefox-esr").or_else(|_| spawn("firefox"))?);
        let port = poll(|| {
            let port = fs::read_to_string(profile.join("MarionetteActivePort"));
            let port = port.ok().and_then(|port| port.trim().parse::<u16>().ok());
            (port.is_some() || process.has_ended()).then_some(port)
        });
        let port = port.flatten().ok_or("Firefox names no port")?;
        let stream = TcpStream::connect(("127.0.0.1", port))?;
        stream.set_read_timeout(Some(PATIENCE))?;
        let mut connection = BufReader::new(stream);
        // Firefox begins with a greeting.
        receive(&mut connection)?;
        Ok(Self {
            connection: RefCell::new(connection),
            process,
        })
    }

    /// A command is `[0, id, name, body]`, and its answer is `[1, id, error, result]`.
    fn exchange(&self, name: &str, body: &Value) -> Result<Value, Box<dyn Error>> {
        let mut connection = self.connection.borrow_mut();
        let text = json!([0, 0, name, body]).to_string();
        let message = format!("{}:{text}", text.len());
        connection.get_mut().write_all(message.as_bytes())?;
        let mut answer = receive(&mut connection)?;
        match &answer[2] {
            Value::Null => Ok(answer[3]["value"].take()),
            error => Err(format!("{}: {}", error["error"], error["message"]).into()),
        }
    }
}

impl Session for Firefox {
    fn send(&self, name: &str, _: &str, body: &Value) -> Result<Value, String> {
        let answer = self.exchange(&format!("WebDriver:{name}"), body);
        answer.map_err(|error| error.to_string())
    }
}

impl Drop for Firefox {
    /// Asks Firefox to quit, so that it stops its child processes. They could otherwise write to the profile while it is
    /// deleted.
    fn drop(&mut self) {
        let forced = json!({ "flags": ["eForceQuit"] });
        if self.exchange("Marionette:Quit", &forced).is_ok() {
            poll(|| self.process.has_ended().then_some(()));
        }
    }
}

fn receive(connection: &mut BufReader<TcpStream>) -> Result<Value, Box<dyn Error>> {
    let mut length = Vec::new();
    connection.read_until(b':', &mut length)?;
    length.pop().ok_or("Firefox has closed the connection")?;
    let mut message = vec![0; String::from_utf8(length)?.parse()?];
    connection.read_exact(&mut message)?;
    Ok(serde_json::from_slice(&message)?)
}

/// The text of the profile's `user.js`.
fn preferences(downloads: &Path) -> String {
    let others = [
        ("marionette.port", json!(0)),
        // Disable the proxy and DNS, so that any remaining background request cannot reach its host.
        ("network.proxy.type", json!(0)),
        ("network.dns.disabled", json!(true)),
        ("network.trr.mode", json!(5)),
        ("browser.region.network.url", json!("")),
        (
            "services.settings.server",
            json!("data:,#remote-settings-dummy/v1"),
        ),
        ("browser.download.folderList", json!(2)),
        ("browser.download.dir", json!(downloads)),
    ];
    let all = OFF.map(|name| (name, json!(false))).into_iter();
    let line = |(name, value)| format!("user_pref(\"{name}\", {value});\n");
    all.chain(others).map(line).collect()
}
