//! Finds keys that look like a misspelt setting.
//!
//! A server turns every key that its parser does not know into the system property `zookeeper.KEY`,
//! so it refuses no misspelling. Plugins may read such properties too, and therefore only a key
//! that is close to a known one gets a note.

use super::members::is_of_members;
use super::properties::{ConfigEntry, MARK, Properties, as_typed};

/// The keys of releases 3.8.0 to 3.10.0: those of `QuorumPeerConfig.parseProperties`, and the
/// system properties below `zookeeper.`.
const PLAIN: &str = "
    4lw.commands.whitelist admin.commandURL admin.enableServer admin.forceHttps admin.httpVersion
    admin.idleTimeout admin.needClientAuth admin.portUnification admin.rateLimiterIntervalInMS
    admin.restore.enabled admin.serverAddress admin.serverPort admin.snapshot.enabled
    allowSaslFailedClients audit.enable audit.impl.class autopurge.purgeInterval
    autopurge.snapRetainCount bitHashCacheSize client.certReload client.portUnification
    client.secure clientCnxnSocket clientPort clientPortAddress clientPortListenBacklog
    clientTcpKeepAlive closeSessionTxn.enabled cnxTimeout commitLogCount
    commitProcessor.maxCommitBatchSize commitProcessor.maxReadBatchSize
    commitProcessor.numWorkerThreads commitProcessor.shutdownTimeout
    connection_throttle_decrease_ratio connection_throttle_drop_decrease
    connection_throttle_drop_increase connection_throttle_fill_count connection_throttle_fill_time
    connection_throttle_freeze_time connection_throttle_global_session_weight
    connection_throttle_local_session_weight connection_throttle_renew_session_weight
    connection_throttle_tokens connection_throttle_weight_enabled connectToLearnerMasterLimit
    dataDir datadir.autocreate dataLogDir db.autocreate digest.enabled
    DigestAuthenticationProvider.digestAlg DigestAuthenticationProvider.enabled
    DigestAuthenticationProvider.superDigest disableAutoWatchReset dynamicConfigFile electionAlg
    electionPortBindRetry emulate353TTLNodes enableEagerACLCheck enforce.auth.enabled
    enforce.auth.schemes enforceQuota ensembleAuthName extendedTypesEnabled
    fastleader.maxNotificationInterval fastleader.minNotificationInterval fips-mode flushDelay
    follower.skipLearnerRequestToNextProcessor forceSnapshotSync forceSync
    forward_learner_requests_to_commit_processor_disabled fsync.warningthresholdms
    globalOutstandingLimit hostProvider.dnsSrvRefreshIntervalSeconds initLimit
    intBufferStartingSizeBytes IPAuthenticationProvider.usexforwardedfor jmx.log4j.disable
    jmx.log4j.mbean jvm.pause.info-threshold.ms jvm.pause.monitor jvm.pause.sleep.time.ms
    jvm.pause.warn-threshold.ms kerberos.canonicalizeHostNames kerberos.minReLoginTimeMs
    kerberos.removeHostFromPrincipal kerberos.removeRealmFromPrincipal kerberos.shutdownTimeoutMs
    kinit largeRequestMaxBytes largeRequestThreshold leader.ackLoggingFrequency
    leader.closeSocketAsync leader.maxConcurrentDiffSyncs leader.maxConcurrentSnapSyncs
    leader.maxTimeToWaitForEpoch leaderConnectDelayDuringRetryMs leaderServes learner.asyncSending
    learner.closeSocketAsync letAnySaslUserDoX localSessionsEnabled localSessionsUpgradingEnabled
    maxBatchSize maxClientCnxns maxCnxns maxGetChildrenResponseCacheSize
    maxInProcessingDeadWatchers maxResponseCacheSize maxSessionTimeout maxWriteQueuePollTime
    messageTracker.BufferSize messageTracker.Enabled minSessionTimeout multiAddress.enabled
    multiAddress.reachabilityCheckEnabled multiAddress.reachabilityCheckTimeoutMs multiRead.maxOps
    multiRead.maxResponseBytes netty.advancedFlowControl.enabled
    netty.server.earlyDropSecureConnectionHandshakes netty.server.outstandingHandshake.limit
    nio.directBufferBytes nio.numSelectorThreads nio.numWorkerThreads nio.sessionlessCnxnTimeout
    nio.shutdownTimeout observer.election.DelayMs observer.reconnectDelayMs observer.syncEnabled
    observerMaster.sizeLimit observerMasterPort oraclePath pathStats.delay pathStats.enabled
    pathStats.initialDelay pathStats.maxDepth pathStats.sampleRate pathStats.slotCapacity
    pathStats.slotDuration pathStats.topPathMax peerType portUnification preAllocSize
    quorum.auth.enableSasl quorum.auth.kerberos.servicePrincipal
    quorum.auth.learner.saslLoginContext quorum.auth.learnerRequireSasl
    quorum.auth.server.saslLoginContext quorum.auth.serverRequireSasl quorum.cnxn.threads.size
    quorumCnxnTimeoutMs quorumListenOnAllIPs reconfigEnabled request.timeout
    request_stale_connection_check request_stale_latency_check request_throttle_drop_stale
    request_throttle_max_requests request_throttle_stall_time request_throttler.shutdownTimeout
    requireKerberosConfig sasl.client sasl.client.allowReverseDnsLookup
    sasl.client.canonicalize.hostname sasl.client.username sasl.clientconfig sasl.serverconfig
    SASLAuthenticationProvider.superPassword secureClientPort secureClientPortAddress
    security.auth_to_local serializeLastProcessedZxid.enabled server.principal server.realm
    serverCnxnFactory sessionRequireClientSASLAuth shuffleDnsResponse skipACL snapCount
    snapshot.compression.method snapshot.trust.empty snapshotSizeFactor snapSizeLimitInKb sslQuorum
    sslQuorumReloadCertFiles standaloneEnabled superUser syncEnabled syncLimit tcpKeepAlive
    test.allowDiscontinuousProposals testingonly.initialZxid throttled_op_wait_time tickTime
    txnLogSizeLimitInKb version watcherCleanIntervalInSeconds watcherCleanThreadsNum
    watcherCleanThreshold watchManagerName X509AuthenticationProvider.superUser";
/// The keys below `ssl.` and below `ssl.quorum.`. In ZooKeeper: `X509Util`.
const TLS: &str = "
    allowReverseDnsLookup authProvider ciphersuites client.keyStore.location
    client.keyStore.password client.keyStore.passwordPath client.keyStore.type clientAuth
    clientHostnameVerification context.supplier.class crl enabledProtocols
    handshakeDetectionTimeoutMillis hostnameVerification keyStore.location keyStore.password
    keyStore.passwordPath keyStore.type ocsp protocol server.trustStore.location
    server.trustStore.password server.trustStore.passwordPath server.trustStore.type sslProvider
    trustStore.location trustStore.password trustStore.passwordPath trustStore.type";
/// The keys below `metricsProvider.`, for the providers that come with ZooKeeper.
const METRICS: &str = "
    className exportJvmInfo httpHost httpPort httpsPort maxQueueSize numWorkerThreads
    prometheusMetricsSummaryRotateIntervalSeconds ssl.ciphersuites ssl.enabledProtocols
    ssl.keyStore.location ssl.keyStore.password ssl.keyStore.type ssl.need.client.auth
    ssl.trustStore.location ssl.trustStore.password ssl.trustStore.type ssl.want.client.auth
    workerShutdownTimeoutMs";
/// The beginnings of keys that end in a number of the user's choice.
const NUMBERED: [&str; 4] = ["server.", "group.", "weight.", "authProvider."];
/// A key with fewer letters than this may differ by one edit, and a longer one by two.
const LONG: usize = 10;

/// A note for each key that no server reads, and that is close to one that it does read.
pub fn notes(settings: &Properties) -> Vec<String> {
    let groups = [
        ("", PLAIN),
        ("ssl.", TLS),
        ("ssl.quorum.", TLS),
        ("metricsProvider.", METRICS),
    ];
    let below = |(start, ends): (&'static str, &'static str)| {
        ends.split_whitespace()
            .map(move |end| format!("{start}{end}"))
    };
    let known: Vec<String> = groups.into_iter().flat_map(below).collect();
    let note = |entry: &ConfigEntry| {
        let key = as_typed(&entry.key);
        let meant = meant(&key, &known)?;
        let (at, key) = (&entry.at, key.escape_debug());
        Some(format!("{at}: {key} has no effect; did you mean {meant}?"))
    };
    let entries = settings.all().into_iter();
    // A key behind a byte order mark has a note of its own.
    entries
        .filter(|it| !it.key.starts_with(MARK) && !known.contains(&it.key))
        .filter(|it| !is_free(&it.key, settings))
        .filter_map(note)
        .collect()
}

/// Whether a server reads this key, however it ends.
fn is_free(key: &str, settings: &Properties) -> bool {
    let provider = settings.get("metricsProvider.className");
    let is_foreign = provider.is_some_and(|it| !it.value().starts_with("org.apache.zookeeper."));
    is_of_members(key)
        || key.starts_with("authProvider.")
        || (is_foreign && key.starts_with("metricsProvider."))
}

/// The known key that is closest to `key`, if it is close enough.
fn meant(key: &str, known: &[String]) -> Option<String> {
    // The server adds this prefix itself, so a key that is copied from a Java flag has it twice.
    let key = key.trim_prefix("zookeeper.");
    let number = &key[key.trim_end_matches(|it: char| it.is_ascii_digit()).len()..];
    let numbered = NUMBERED.iter().filter(|_| !number.is_empty());
    let numbered: Vec<String> = numbered.map(|start| format!("{start}{number}")).collect();
    let typed = letters(key);
    let edits_max = if typed.len() < LONG { 1 } else { 2 };
    let close = known.iter().chain(&numbered).filter_map(|candidate| {
        let wanted = letters(candidate);
        // Comparing the lengths first keeps a file of very long keys fast.
        let is_near = typed.len().abs_diff(wanted.len()) <= edits_max;
        let edits = is_near.then(|| strsim::osa_distance(&typed, &wanted))?;
        (edits <= edits_max).then_some((edits, candidate))
    });
    close.min().map(|(_, candidate)| candidate.clone())
}

/// Leaves out capitals and separators, so that any number of mistakes in them is still close.
fn letters(key: &str) -> String {
    key.replace(['.', '_', '-'], "").to_ascii_lowercase()
}
