/// The replicated log on Apache Ratis: the only room that imports it. Its threads belong to Ratis and do nothing of
/// ours but hand an entry to the group's loop (architecture.md#threads).
///
/// ## Upgrading Ratis
/// Many classes here work around Ratis 3.3.1, and their comments say why. `RaftSettings` has the changed settings.
///
/// 1. Check the assumptions below against the changes in Ratis.
/// 2. To see whether a workaround can go, remove it and run its test. One without a test follows from Ratis' source.
/// 3. Run `./verify --long RatisFaultsTest ClusterPowerCutTest FaultRunsTest StoredDataTest`, and `./verify --part
///    upgrades`, in which two versions of Ratis share a group.
///
/// ### Safety
/// - `FollowerRequestOrder` (`FollowerRequestOrderTest`): `RaftServerImpl.appendEntriesAsync` and
///   `SegmentedRaftLogWorker.WriteLogTasks`. Keep `setAppendEntriesComposeEnabled` off while it exists: the default
///   serializes a follower's fsyncs, and appends outside the lock that orders votes.
/// - `ConfigurationTracking` (`ConfigurationTrackingTest`, `RatisFaultsTest`): the callers of
///   `ConfigurationManager.removeConfigurations`.
/// - `LeaderLease`, `ObservedLeaderState` (`LeaderLeaseTest`, `RaftRecoveryTest`): senders report every reply to
///   `LeaderState`, and are created before `notifyLeaderChanged`.
/// - `LogRecovery`, `SegmentFile` (`LogRecoveryTest`): the format in `SegmentedRaftLogOutputStream`, and the names in
///   `LogSegmentStartEnd`. Ratis also keeps an open file that a snapshot supersedes.
/// - `HighWaterMark`, `Abstention`, `ElectionGate` (`AbstentionTest`, `RaftRecoveryTest`): all vote requests pass
///   `RaftServerRpc.requestVote`; `LeaderElection.nonEmptyLog`.
/// - `Sentinel`, `Provenance` (`CopyDetectionTest`, `RestoredReplicaTest`): every vote is stored through
///   `AtomicVoteStorage`.
/// - `MemberPoll` (`RaftRecoveryTest`): `VoteContext.checkConf` rejects its pre-vote without effect.
/// - `AtomicVoteStorage` (`FullDiskElectionTest`): **reflection** on the field `SegmentedRaftLog.storage`, without
///   which no replica opens.
/// - `VoteFile`, `ConfigurationFile` (`LogRecoveryTest`): unknown properties and fields are ignored, and the
///   configuration is written before `notifyConfigurationChanged`.
/// - `LogRecovery` deletes the file in which Ratis keeps the initial members (`OpeningGroupTest`):
///   `ServerState.initialize` writes it again.
/// - `LogDirectorySync`, and `ValidPrefix`, which rewrites the open file because Ratis counts what it reads from the
///   page cache as fsynced (no test): `DataApi.flush` precedes each fsync, and `DataApi.truncate` each truncation.
/// - `NoBlindCommits` (`BlindCommitTest`): `ServerImplUtils.effectiveCommitIndex`.
/// - `EntrySender` appends without a previous entry only after a confirmed checkpoint (`EntrySenderTest`):
///   `LogAppender.shouldInstallSnapshot`.
/// - `RecipientCheck`, `SenderCheck`, `PeersOnly` (`PeerIdentityTest`, `RaftTlsTest`): new request types must be added
///   to `RequestHeaderCheck` and `ElectionGate`.
/// - `IntervalFlush` (`IntervalFlushTest`): `unsafeFlushOutStream`.
///
/// ### Availability
/// - `DiskWatch`, `ReplicaMonitor` (`SlowDiskTest`, `RaftRecoveryTest`): Ratis commits no further than the leader's own
///   fsync, while heartbeats prevent an election. A transfer and a step-down must need no write on the leader.
/// - `LogScrub` (`RaftRecoveryTest`): Ratis finds a damaged entry only when a follower needs it, and then only warns.
///   The open file's entries must stay in memory.
/// - `LogPurge` (`LogPurgeTest`): `PurgeLog` deletes the oldest file first, and its failure does not fail the log.
/// - `EntrySender` (`SilentPeersTest`, `CommitAnnouncementTest`, `LogPurgeTest`, `RaisedElectionTimeoutTest`): its
///   superclasses `GrpcLogAppender` and `LogAppenderBase`, which also drop wake-ups, and tie heartbeats to the election
///   timeout.
/// - `EntrySender` lowers the match index, because Ratis does not resend what a follower has acknowledged and lost
///   (`RaftRecoveryTest`): `FollowerInfoImpl.setSnapshotIndex`.
/// - `EntrySender` resets the error count while it searches for a follower's last matching entry (`BacktrackingTest`):
///   `GrpcLogAppender.Event.isError`.
/// - `EntrySender` builds a request again if a reply raises the next index meanwhile, and excludes a purge while it
///   reads entries (`EntrySenderTest`): `LogAppenderBase.newAppendEntriesRequest` has no side effect unless it fails.
/// - A leader steps down after a sender fails, and `GroupMembers.isNeglected` (no test): Ratis does not count the
///   restarted sender towards commits, or restarts none. See `LeaderStateImpl.restart` and `FollowerInfoMap`.
/// - `EarlyElection` (`EarlyElectionTest`): `FollowerState.runImpl`; a follower accepts `startLeaderElection` in the
///   name of its leader, and skips the pre-vote.
/// - `ElectionBackoff` (`SlowDiskTest`): timeouts are read when a group opens.
/// - `VoteRequests` (`VoteRequestsTest`): the callers of `resetConnectBackoff`.
/// - `SilentPeers`, `StuckFollowers` (`SilentPeersTest`, `StuckFollowersTest`): `GrpcLogAppender.timeoutAppendRequest`.
/// - `StuckTransfer`, and the retries in `RatisLog` (`StuckTransferTest`, `HandOverTest`): `TransferLeadership`, in
///   which an old timeout can also end a new transfer.
/// - `ReplicaGuard` refuses requests while a group opens, because a snapshot notification would fail the opening
///   (`OpeningGroupTest`): `SnapshotInstallationHandler`.
/// - `SnapshotNotificationThrottle` (no test): `GrpcLogAppender.run`.
/// - `ClosedReplicaFilter`, in the log configuration (`ProcessLogTest`, `BackupRestoreTest`): the message in
///   `RaftServerImpl.appendEntriesAsync`.
/// - `DivisionShutdown` (`RatisLogsCloseTest`): **reflection** on the fields `SegmentedRaftLog.cacheEviction` and
///   `StateMachineUpdater.stopIndex`. `ServerState.close` closes the state machine before the log.
///
/// ### Missing APIs
/// - `LeaderCommits` (`LeaderCommitsTest`): `commitInfos` in appends.
/// - `MergedHeartbeats`, `HeartbeatReplay` (`MergedHeartbeatsTest`, `IdleGroupTest`):
///   `FollowerInfo.getLastRpcResponseTime` times heartbeats and step-downs, and confirms no read or commit. A sender
///   calls `getWaitTimeMs` before each wait.
/// - `RaftFiles` changes the membership offline (`DiskReplacementTest`): `ServerState.initialize`.
/// - `RaftSettings.Folders`, and an empty storage directory at first (`RaftSettingsTest`, `DiskReplacementTest`): Ratis
///   splits paths at commas, and `RaftServerProxy.initGroups` opens every stored group with its stored addresses.
/// - The casts in `RatisLog`, `releaseStorage` and the disabled exit (`LogPurgeTest`, in part): Ratis keeps the lock of
///   a group that failed to open, and ends the JVM if its port is taken. See `RaftServerImpl`, `RaftLogBase.purge` and
///   `ExitUtils`.
@NullMarked
package dev.stationmaster.engine.replication.ratis;

import org.jspecify.annotations.NullMarked;
