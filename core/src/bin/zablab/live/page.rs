//! The web server: the page's files, and the channel through which the page follows the run and injects faults.

use std::future::poll_fn;
use std::net::SocketAddr;
use std::path::{Path, PathBuf};
use std::pin::pin;
use std::sync::Arc;
use std::time::Duration;

use axum::Router;
use axum::body::{Body, to_bytes};
use axum::extract::{self, Request, State};
use axum::http::{HeaderValue, StatusCode, header};
use axum::middleware::{Next, from_fn_with_state};
use axum::response::{IntoResponse, Response};
use axum::routing::{get, post};
use data_encoding::HEXLOWER;
use hyper::server::conn::http1;
use hyper_util::rt::{TokioIo, TokioTimer};
use hyper_util::service::TowerToHyperService;
use tokio::net::TcpStream;
use tokio::sync::{Notify, Semaphore, mpsc, watch};
use tokio::time::{sleep, timeout};
use tower_http::services::ServeDir;

use super::line::{self, LINE_BYTES_MAX, Line, Source};
use super::port::{ACCEPT_PAUSE_MS, Port};
use crate::output::CliError;

const TOKEN_HEADER: &str = "x-zablab-token";
const CONNECTIONS_MAX: usize = 64;
const CHUNK_BYTES: usize = 1 << 20;
const REQUEST_TIMEOUT: Duration = Duration::from_secs(10);
const POLL_TIMEOUT: Duration = Duration::from_secs(20);
/// A connection takes requests for this long, and has as long again for its last response. So an unread one frees its place.
const KEEP_ALIVE: Duration = Duration::from_secs(60);
const LAST_POLL_TIMEOUT: Duration = Duration::from_secs(2);

/// The folder with the built page, or `None` if none was named and none lies beside the program.
pub fn find(named: Option<&Path>) -> Result<Option<PathBuf>, CliError> {
    let has_page = |dir: &Path| dir.join("index.html").is_file();
    match named {
        Some(dir) if has_page(dir) => Ok(Some(dir.to_owned())),
        Some(dir) => Err(CliError::Input(format!(
            "{}: no index.html here; --page takes the folder that `cargo xtask build` makes",
            dir.display()
        ))),
        None => {
            // The program may have been started through a link in a folder of the PATH.
            let program = std::env::current_exe().and_then(std::fs::canonicalize);
            let beside = program.ok().map(|it| it.with_file_name("page"));
            Ok(beside.filter(|dir| has_page(dir)))
        }
    }
}

pub struct PageServer {
    address: SocketAddr,
    token: String,
    run_file: watch::Sender<String>,
    /// Where the latest response ended in the run file, or `None` if no page has asked for it.
    delivered: watch::Sender<Option<usize>>,
    waiting: Notify,
    ensemble: mpsc::Sender<Line>,
}

impl PageServer {
    pub fn start(
        dir: &Path,
        port: u16,
        ensemble: mpsc::Sender<Line>,
    ) -> Result<Arc<Self>, CliError> {
        let port = Port::open(port, "the page", "--page-port")?;
        let mut secret = [0; 16];
        getrandom::fill(&mut secret)
            .map_err(|e| CliError::Input(format!("no random token for the page: {e}")))?;
        let server = Arc::new(Self {
            address: port.address(),
            token: HEXLOWER.encode(&secret),
            run_file: watch::Sender::default(),
            delivered: watch::Sender::default(),
            waiting: Notify::new(),
            ensemble,
        });
        let routes = Router::new()
            .route("/live/run/{offset}", get(get_run))
            .route("/live/line", post(post_line))
            .route_layer(from_fn_with_state(server.clone(), check_token))
            .fallback_service(ServeDir::new(dir))
            .layer(from_fn_with_state(server.clone(), check_host_and_origin))
            .with_state(server.clone());
        tokio::spawn(accept(port, routes));
        Ok(server)
    }

    /// The token is in the fragment, which browsers put into no request and no `Referer`.
    pub fn url(&self) -> String {
        format!("http://{}/#live={}", self.address, self.token)
    }

    pub fn append(&self, lines: &str) {
        self.run_file.send_modify(|text| text.push_str(lines));
    }

    /// Returns when a page has read the whole run file and asks for more.
    pub async fn is_waiting(&self) {
        self.waiting.notified().await;
    }

    /// Gives a page that follows the run a moment to fetch its last line.
    pub async fn finish(&self) {
        let (end, mut delivered) = (self.run_file.borrow().len(), self.delivered.subscribe());
        let fetched = delivered.wait_for(|it| it.is_none_or(|offset| offset == end));
        let _ = timeout(LAST_POLL_TIMEOUT, fetched).await;
    }

    fn is_own_host(&self, host: &str) -> bool {
        let (name, port) = host.split_once(':').unwrap_or((host, "80"));
        matches!(name, "127.0.0.1" | "localhost") && port.parse() == Ok(self.address.port())
    }
}

async fn accept(port: Port, routes: Router) {
    let places = Arc::new(Semaphore::new(CONNECTIONS_MAX));
    loop {
        let Ok(stream) = poll_fn(|context| port.poll_accept(context)).await else {
            sleep(Duration::from_millis(ACCEPT_PAUSE_MS)).await;
            continue;
        };
        if let Ok(place) = places.clone().try_acquire_owned() {
            let served = serve(stream, routes.clone());
            tokio::spawn(async move {
                served.await;
                drop(place);
            });
        }
    }
}

/// Uses hyper directly, because `axum::serve` has no timeouts.
async fn serve(stream: TcpStream, routes: Router) {
    let connection = http1::Builder::new()
        .timer(TokioTimer::new())
        .header_read_timeout(REQUEST_TIMEOUT)
        .serve_connection(TokioIo::new(stream), TowerToHyperService::new(routes));
    let mut connection = pin!(connection);
    if timeout(KEEP_ALIVE, connection.as_mut()).await.is_err() {
        connection.as_mut().graceful_shutdown();
        let _ = timeout(KEEP_ALIVE, connection).await;
    }
}

type Shared = State<Arc<PageServer>>;

/// Any web site can make a browser call a loopback port, and with DNS rebinding even under the site's own name.
async fn check_host_and_origin(State(server): Shared, request: Request, next: Next) -> Response {
    let headers = request.headers();
    let host = headers.get(header::HOST).and_then(|it| it.to_str().ok());
    let host = host.unwrap_or_default();
    let own_origin = format!("http://{host}");
    let is_foreign = headers
        .get(header::ORIGIN)
        .is_some_and(|it| *it != own_origin);
    if is_foreign || !server.is_own_host(host) {
        return forbidden("Host or Origin");
    }
    let mut response = next.run(request).await;
    // The run contains credentials, and the next run may have the same address.
    for (name, value) in [
        (header::CACHE_CONTROL, "no-store"),
        (header::X_CONTENT_TYPE_OPTIONS, "nosniff"),
    ] {
        response
            .headers_mut()
            .insert(name, HeaderValue::from_static(value));
    }
    response
}

async fn check_token(State(server): Shared, request: Request, next: Next) -> Response {
    let given = request.headers().get(TOKEN_HEADER);
    let given = given.map(HeaderValue::as_bytes).unwrap_or_default();
    // All bytes are compared, so that the time does not tell how many were right.
    let pairs = server.token.bytes().zip(given);
    let difference = pairs.fold(0, |bits, (a, b)| bits | (a ^ b));
    match given.len() == server.token.len() && difference == 0 {
        true => next.run(request).await,
        false => forbidden("token"),
    }
}

fn forbidden(what: &str) -> Response {
    let text = format!("Wrong {what}. Open the address that `zablab live` printed.\n");
    (StatusCode::FORBIDDEN, text).into_response()
}

async fn get_run(State(server): Shared, extract::Path(offset): extract::Path<usize>) -> Response {
    let mut run_file = server.run_file.subscribe();
    if run_file.borrow().len() == offset {
        server.waiting.notify_one();
    }
    let _ = timeout(POLL_TIMEOUT, run_file.wait_for(|text| text.len() != offset)).await;
    let text = run_file.borrow();
    let Some(lines) = lines_from(&text, offset) else {
        let why = "No line of the run begins at this offset.\n";
        return (StatusCode::RANGE_NOT_SATISFIABLE, why).into_response();
    };
    server.delivered.send_replace(Some(offset + lines.len()));
    lines.to_owned().into_response()
}

fn lines_from(text: &str, offset: usize) -> Option<&str> {
    let (before, rest) = text.split_at_checked(offset)?;
    let beyond = rest.bytes().skip(CHUNK_BYTES).position(|it| it == b'\n');
    let end = beyond.map_or(rest.len(), |it| CHUNK_BYTES + it + 1);
    (before.is_empty() || before.ends_with('\n')).then(|| &rest[..end])
}

async fn post_line(State(server): Shared, body: Body) -> Response {
    let answer = match timeout(REQUEST_TIMEOUT, to_bytes(body, LINE_BYTES_MAX)).await {
        Ok(Ok(bytes)) => line::perform(&bytes, Source::Page, &server.ensemble).await,
        Ok(Err(_)) => line::too_long(),
        Err(_) => return StatusCode::REQUEST_TIMEOUT.into_response(),
    };
    let headers = [(header::CONTENT_TYPE, "application/json")];
    let json = serde_json::to_string(&answer).expect("texts have a JSON form");
    (headers, json).into_response()
}
