//! A stand-in for a server's client port, which answers only `srvr`.

use std::io::{Read, Write};
use std::net::{Ipv4Addr, TcpListener, TcpStream};
use std::sync::mpsc::{Receiver, channel};
use std::sync::{Arc, Mutex};
use std::thread;
use std::time::Duration;

use zablab_core::model::Zxid;

#[derive(Clone, Copy)]
pub enum Answer {
    /// A follower at this zxid, whose clients have this many znodes.
    At(Zxid, usize),
    Standalone(Zxid, usize),
    /// The same as `At`, but it counts one more znode at each question, as a busy server may.
    Busy(Zxid, usize),
    ReadOnly(Zxid),
    NotServing,
    /// It closes the connection at once, as a port with TLS or too many clients does.
    Nothing,
    /// It keeps the connection open, as a frozen process does.
    Never,
}

pub struct StandIn {
    pub port: u16,
    /// `None` ends the thread.
    answer: Arc<Mutex<Option<Answer>>>,
    questions: Mutex<Receiver<()>>,
}

impl StandIn {
    pub fn start() -> Self {
        let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).expect("a port is free");
        let port = listener.local_addr().expect("it is bound").port();
        let answer = Arc::new(Mutex::new(Some(Answer::NotServing)));
        let shared = Arc::clone(&answer);
        let (asked, questions) = channel();
        thread::spawn(move || {
            for (earlier, stream) in listener.incoming().flatten().enumerate() {
                let Some(answer) = *shared.lock().expect("nobody panics") else {
                    return;
                };
                reply(stream, answer, earlier);
                let _ = asked.send(());
            }
        });
        Self {
            port,
            answer,
            questions: Mutex::new(questions),
        }
    }

    pub fn wait_until_asked(&self) {
        let questions = self.questions.lock().expect("nobody panics");
        questions
            .recv_timeout(Duration::from_secs(60))
            .expect("the job asks");
    }

    pub fn answers(&self, answer: Answer) {
        *self.answer.lock().expect("nobody panics") = Some(answer);
    }
}

impl Drop for StandIn {
    fn drop(&mut self) {
        *self.answer.lock().expect("nobody panics") = None;
        let _ = TcpStream::connect((Ipv4Addr::LOCALHOST, self.port));
    }
}

fn reply(mut stream: TcpStream, answer: Answer, earlier_questions: usize) {
    let mut word = [0; 4];
    if stream.read_exact(&mut word).is_err() || word != *b"srvr" {
        return;
    }
    let status = |zxid: Zxid, znodes: usize, mode: &str| {
        // A real server without any znode of a client reports 5.
        let count = znodes + 5;
        format!(
            "Zookeeper version: 3.8.0\nLatency min/avg/max: 0/0.0/0\nReceived: 1\nSent: 0\n\
             Connections: 1\nOutstanding: 0\nZxid: {zxid:#x}\nMode: {mode}\nNode count: {count}\n"
        )
    };
    let text = match answer {
        Answer::At(zxid, znodes) => status(zxid, znodes, "follower"),
        Answer::Standalone(zxid, znodes) => status(zxid, znodes, "standalone"),
        Answer::Busy(zxid, znodes) => status(zxid, znodes + earlier_questions, "follower"),
        Answer::ReadOnly(zxid) => status(zxid, 0, "read-only"),
        Answer::NotServing => "This ZooKeeper instance is not currently serving requests\n".into(),
        Answer::Nothing => return,
        Answer::Never => return drop(stream.read(&mut word)),
    };
    let _ = stream.write_all(text.as_bytes());
}
