package dev.stationmaster.engine.error;

/// The errors of the JetStream API that this broker returns, in order of `err_code`. A `{name}` is filled in by
/// [JetStreamError#with].
/// Source: NATS server `errors.json` (Apache-2.0), as listed in the protocol reference.
public final class JetStreamErrors {
    public static final JetStreamError RESOURCE_LIMITS_EXCEEDED_FOR_ACCOUNT =
            new JetStreamError(400, 10002, "resource limits exceeded for account");
    public static final JetStreamError BAD_REQUEST = new JetStreamError(400, 10003, "bad request");
    public static final JetStreamError CLUSTER_ERROR = new JetStreamError(400, 10005, "{err}");
    public static final JetStreamError JETSTREAM_SYSTEM_TEMPORARILY_UNAVAILABLE =
            new JetStreamError(503, 10008, "JetStream system temporarily unavailable");
    public static final JetStreamError STREAM_IS_MOVING =
            new JetStreamError(503, 10008, "stream is moving to another Raft group; retry shortly");
    public static final JetStreamError PEER_NOT_A_MEMBER = new JetStreamError(400, 10040, "peer not a member");
    public static final JetStreamError PEER_REMAP_FAILED = new JetStreamError(503, 10075, "peer remap failed");
    public static final JetStreamError JETSTREAM_CLUSTERING_SUPPORT_REQUIRED =
            new JetStreamError(503, 10010, "JetStream clustering support required");
    public static final JetStreamError CONSUMER_CREATE_FAILED = new JetStreamError(500, 10012, "{err}");
    public static final JetStreamError CONSUMER_NAME_ALREADY_IN_USE =
            new JetStreamError(400, 10013, "consumer name already in use");
    public static final JetStreamError CONSUMER_NOT_FOUND = new JetStreamError(404, 10014, "consumer not found");
    public static final JetStreamError DELIVER_SUBJECT_NOT_VALID =
            new JetStreamError(400, 10015, "deliver subject not valid");
    public static final JetStreamError CONSUMER_NAME_IN_SUBJECT_DOES_NOT_MATCH_DURABLE =
            new JetStreamError(400, 10017, "consumer name in subject does not match durable name in request");
    public static final JetStreamError CONSUMER_EXPECTED_TO_BE_DURABLE_BUT_A_DURABLE =
            new JetStreamError(400, 10018, "consumer expected to be durable but a durable name was not set");
    public static final JetStreamError CONSUMER_EXPECTED_TO_BE_EPHEMERAL_BUT_A_DURABLE =
            new JetStreamError(400, 10020, "consumer expected to be ephemeral but a durable name was set in request");
    public static final JetStreamError STREAM_EXTERNAL_API_PREFIX_MUST_NOT_OVERLAP_WITH =
            new JetStreamError(400, 10021, "stream external api prefix {prefix} must not overlap with {subject}");
    public static final JetStreamError INSUFFICIENT_RESOURCES =
            new JetStreamError(503, 10023, "insufficient resources");
    public static final JetStreamError STREAM_EXTERNAL_DELIVERY_PREFIX_MUST_NOT_CONTAIN_WILDCARDS =
            new JetStreamError(400, 10024, "stream external delivery prefix {prefix} must not contain wildcards");
    public static final JetStreamError INVALID_JSON = new JetStreamError(400, 10025, "invalid JSON");
    public static final JetStreamError MAXIMUM_CONSUMERS_LIMIT_REACHED =
            new JetStreamError(400, 10026, "maximum consumers limit reached");
    public static final JetStreamError MAXIMUM_NUMBER_OF_STREAMS_REACHED =
            new JetStreamError(400, 10027, "maximum number of streams reached");
    public static final JetStreamError INSUFFICIENT_MEMORY_RESOURCES_AVAILABLE =
            new JetStreamError(500, 10028, "insufficient memory resources available");
    public static final JetStreamError GENERIC = new JetStreamError(500, 10029, "{err}");
    public static final JetStreamError STREAM_MIRROR_MUST_HAVE_MAX_MESSAGE_SIZE_SOURCE =
            new JetStreamError(400, 10030, "stream mirror must have max message size >= source");
    public static final JetStreamError STREAM_MIRRORS_CAN_NOT_ALSO_CONTAIN_OTHER_SOURCES =
            new JetStreamError(400, 10031, "stream mirrors can not also contain other sources");
    public static final JetStreamError STREAM_MIRRORS_CAN_NOT_HAVE_BOTH_START_SEQ =
            new JetStreamError(400, 10032, "stream mirrors can not have both start seq and start time configured");
    public static final JetStreamError STREAM_MIRRORS_CAN_NOT_CONTAIN_SUBJECTS =
            new JetStreamError(400, 10034, "stream mirrors can not contain subjects");
    public static final JetStreamError NO_MESSAGE_FOUND = new JetStreamError(404, 10037, "no message found");
    public static final JetStreamError EXPECTED_AN_EMPTY_REQUEST_PAYLOAD =
            new JetStreamError(400, 10038, "expected an empty request payload");
    public static final JetStreamError JETSTREAM_NOT_ENABLED_FOR_ACCOUNT =
            new JetStreamError(503, 10039, "JetStream not enabled for account");
    public static final JetStreamError SEQUENCE_NOT_FOUND = new JetStreamError(400, 10043, "sequence {seq} not found");
    public static final JetStreamError STREAM_SOURCE_MUST_HAVE_MAX_MESSAGE_SIZE_TARGET =
            new JetStreamError(400, 10046, "stream source must have max message size >= target");
    public static final JetStreamError INSUFFICIENT_STORAGE_RESOURCES_AVAILABLE =
            new JetStreamError(500, 10047, "insufficient storage resources available");
    public static final JetStreamError STREAM_GENERAL_ERROR = new JetStreamError(500, 10051, "{err}");
    public static final JetStreamError STREAM_INVALID_CONFIG = new JetStreamError(500, 10052, "{err}");
    public static final JetStreamError MESSAGE_SIZE_EXCEEDS_MAXIMUM_ALLOWED =
            new JetStreamError(400, 10054, "message size exceeds maximum allowed");
    public static final JetStreamError STREAM_MIRROR_CONFIGURATION_CAN_NOT_BE_UPDATED =
            new JetStreamError(400, 10055, "stream mirror configuration can not be updated");
    public static final JetStreamError STREAM_NAME_IN_SUBJECT_DOES_NOT_MATCH_REQUEST =
            new JetStreamError(400, 10056, "stream name in subject does not match request");
    public static final JetStreamError GENERIC_10057 = new JetStreamError(500, 10057, "{err}");
    public static final JetStreamError STREAM_NAME_ALREADY_IN_USE_WITH_A_DIFFERENT =
            new JetStreamError(400, 10058, "stream name already in use with a different configuration");
    public static final JetStreamError STREAM_NOT_FOUND = new JetStreamError(404, 10059, "stream not found");
    public static final JetStreamError EXPECTED_STREAM_DOES_NOT_MATCH =
            new JetStreamError(400, 10060, "expected stream does not match");
    public static final JetStreamError REPLICAS_CONFIGURATION_CAN_NOT_BE_UPDATED =
            new JetStreamError(400, 10061, "Replicas configuration can not be updated");
    public static final JetStreamError RESTORE_FAILED = new JetStreamError(500, 10062, "restore failed: {err}");
    public static final JetStreamError SNAPSHOT_FAILED = new JetStreamError(500, 10064, "snapshot failed: {err}");
    public static final JetStreamError SUBJECTS_OVERLAP_WITH_AN_EXISTING_STREAM =
            new JetStreamError(400, 10065, "subjects overlap with an existing stream");
    public static final JetStreamError WRONG_LAST_MSG_ID = new JetStreamError(400, 10070, "wrong last msg ID: {id}");
    public static final JetStreamError WRONG_LAST_SEQUENCE =
            new JetStreamError(400, 10071, "wrong last sequence: {seq}");
    public static final JetStreamError JETSTREAM_UNABLE_TO_OPEN_TEMP_STORAGE_FOR_RESTORE =
            new JetStreamError(500, 10072, "JetStream unable to open temp storage for restore");
    public static final JetStreamError REPLICAS_1_NOT_SUPPORTED_IN_NON_CLUSTERED_MODE =
            new JetStreamError(500, 10074, "replicas > 1 not supported in non-clustered mode");
    public static final JetStreamError GENERIC_10077 = new JetStreamError(503, 10077, "{err}");
    public static final JetStreamError CONSUMER_DELIVER_SUBJECT_HAS_WILDCARDS =
            new JetStreamError(400, 10079, "consumer deliver subject has wildcards");
    public static final JetStreamError CONSUMER_IN_PUSH_MODE_CAN_NOT_SET_MAX =
            new JetStreamError(400, 10080, "consumer in push mode can not set max waiting");
    public static final JetStreamError CONSUMER_DELIVER_SUBJECT_FORMS_A_CYCLE =
            new JetStreamError(400, 10081, "consumer deliver subject forms a cycle");
    public static final JetStreamError CONSUMER_REQUIRES_ACK_POLICY_FOR_MAX_ACK_PENDING =
            new JetStreamError(400, 10082, "consumer requires ack policy for max ack pending");
    public static final JetStreamError CONSUMER_IDLE_HEARTBEAT_NEEDS_TO_BE_100MS =
            new JetStreamError(400, 10083, "consumer idle heartbeat needs to be >= 100ms");
    public static final JetStreamError CONSUMER_IN_PULL_MODE_CAN_NOT_HAVE_RATE =
            new JetStreamError(400, 10086, "consumer in pull mode can not have rate limit set");
    public static final JetStreamError CONSUMER_MAX_WAITING_NEEDS_TO_BE_POSITIVE =
            new JetStreamError(400, 10087, "consumer max waiting needs to be positive");
    public static final JetStreamError CONSUMER_IDLE_HEARTBEAT_REQUIRES_A_PUSH_BASED_CONSUMER =
            new JetStreamError(400, 10088, "consumer idle heartbeat requires a push based consumer");
    public static final JetStreamError CONSUMER_FLOW_CONTROL_REQUIRES_A_PUSH_BASED_CONSUMER =
            new JetStreamError(400, 10089, "consumer flow control requires a push based consumer");
    public static final JetStreamError CONSUMER_DIRECT_REQUIRES_A_PUSH_BASED_CONSUMER =
            new JetStreamError(400, 10090, "consumer direct requires a push based consumer");
    public static final JetStreamError CONSUMER_DIRECT_REQUIRES_AN_EPHEMERAL_CONSUMER =
            new JetStreamError(400, 10091, "consumer direct requires an ephemeral consumer");
    public static final JetStreamError GENERIC_10094 = new JetStreamError(400, 10094, "{err}");
    public static final JetStreamError FAILED_TO_PARSE_CONSUMER_SAMPLING_CONFIGURATION =
            new JetStreamError(400, 10095, "failed to parse consumer sampling configuration: {err}");
    public static final JetStreamError HEADER_SIZE_EXCEEDS_MAXIMUM_ALLOWED_OF_64K =
            new JetStreamError(400, 10097, "header size exceeds maximum allowed of 64k");
    public static final JetStreamError WORKQUEUE_STREAM_REQUIRES_EXPLICIT_ACK =
            new JetStreamError(400, 10098, "workqueue stream requires explicit ack");
    public static final JetStreamError MULTIPLE_NON_FILTERED_CONSUMERS_NOT_ALLOWED_ON_WORKQUEUE =
            new JetStreamError(400, 10099, "multiple non-filtered consumers not allowed on workqueue stream");
    public static final JetStreamError FILTERED_CONSUMER_NOT_UNIQUE_ON_WORKQUEUE_STREAM =
            new JetStreamError(400, 10100, "filtered consumer not unique on workqueue stream");
    public static final JetStreamError CONSUMER_MUST_BE_DELIVER_ALL_ON_WORKQUEUE_STREAM =
            new JetStreamError(400, 10101, "consumer must be deliver all on workqueue stream");
    public static final JetStreamError CONSUMER_NAME_IS_TOO_LONG_MAXIMUM_ALLOWED_IS =
            new JetStreamError(400, 10102, "consumer name is too long, maximum allowed is {max}");
    public static final JetStreamError DURABLE_NAME_CAN_NOT_CONTAIN =
            new JetStreamError(400, 10103, "durable name can not contain '.', '*', '>'");
    public static final JetStreamError CONSUMER_DESCRIPTION_IS_TOO_LONG_MAXIMUM_ALLOWED_IS =
            new JetStreamError(400, 10107, "consumer description is too long, maximum allowed is {max}");
    public static final JetStreamError CONSUMER_WITH_FLOW_CONTROL_ALSO_NEEDS_HEARTBEATS =
            new JetStreamError(400, 10108, "consumer with flow control also needs heartbeats");
    public static final JetStreamError INVALID_OPERATION_ON_SEALED_STREAM =
            new JetStreamError(400, 10109, "invalid operation on sealed stream");
    public static final JetStreamError GENERIC_10110 = new JetStreamError(500, 10110, "{err}");
    public static final JetStreamError GENERIC_10111 = new JetStreamError(500, 10111, "{err}");
    public static final JetStreamError INVALID_PUSH_CONSUMER_DELIVER_SUBJECT =
            new JetStreamError(400, 10112, "invalid push consumer deliver subject");
    public static final JetStreamError ACCOUNT_REQUIRES_A_STREAM_CONFIG_TO_HAVE_MAX =
            new JetStreamError(400, 10113, "account requires a stream config to have max bytes set");
    public static final JetStreamError CONSUMER_MAX_REQUEST_BATCH_NEEDS_TO_BE_0 =
            new JetStreamError(400, 10114, "consumer max request batch needs to be > 0");
    public static final JetStreamError CONSUMER_MAX_REQUEST_EXPIRES_NEEDS_TO_BE_1MS =
            new JetStreamError(400, 10115, "consumer max request expires needs to be >= 1ms");
    public static final JetStreamError MAX_DELIVER_IS_REQUIRED_TO_BE_LENGTH_OF =
            new JetStreamError(400, 10116, "max deliver is required to be > length of backoff values");
    public static final JetStreamError CONSUMER_MAX_ACK_PENDING_EXCEEDS_SYSTEM_LIMIT_OF =
            new JetStreamError(400, 10121, "consumer max ack pending exceeds system limit of {limit}");
    public static final JetStreamError STREAM_MAX_BYTES_EXCEEDS_ACCOUNT_LIMIT_MAX_STREAM =
            new JetStreamError(400, 10122, "stream max bytes exceeds account limit max stream bytes");
    public static final JetStreamError CONSUMER_CONFIG_REPLICA_COUNT_EXCEEDS_PARENT_STREAM =
            new JetStreamError(400, 10126, "consumer config replica count exceeds parent stream");
    public static final JetStreamError CONSUMER_NAME_CAN_NOT_CONTAIN_PATH_SEPARATORS =
            new JetStreamError(400, 10127, "Consumer name can not contain path separators");
    public static final JetStreamError STREAM_NAME_CAN_NOT_CONTAIN_PATH_SEPARATORS =
            new JetStreamError(400, 10128, "Stream name can not contain path separators");
    public static final JetStreamError STREAM_NAME_ALREADY_IN_USE_CANNOT_RESTORE =
            new JetStreamError(400, 10130, "stream name already in use, cannot restore");
    public static final JetStreamError CONSUMER_CREATE_REQUEST_DID_NOT_MATCH_FILTERED_SUBJECT = new JetStreamError(
            400, 10131, "Consumer create request did not match filtered subject from create subject");
    public static final JetStreamError CONSUMER_DURABLE_AND_NAME_HAVE_TO_BE_EQUAL =
            new JetStreamError(400, 10132, "Consumer Durable and Name have to be equal if both are provided");
    public static final JetStreamError REPLICAS_COUNT_CANNOT_BE_NEGATIVE =
            new JetStreamError(400, 10133, "replicas count cannot be negative");
    public static final JetStreamError CONSUMER_CONFIG_REPLICAS_MUST_MATCH_INTEREST_RETENTION_STREAM =
            new JetStreamError(400, 10134, "consumer config replicas must match interest retention stream's replicas");
    public static final JetStreamError CONSUMER_METADATA_EXCEEDS_MAXIMUM_SIZE_OF =
            new JetStreamError(400, 10135, "consumer metadata exceeds maximum size of {limit}");
    public static final JetStreamError CONSUMER_CANNOT_HAVE_BOTH_FILTERSUBJECT_AND_FILTERSUBJECTS_SPECIFIED =
            new JetStreamError(400, 10136, "consumer cannot have both FilterSubject and FilterSubjects specified");
    public static final JetStreamError CONSUMER_WITH_MULTIPLE_SUBJECT_FILTERS_CANNOT_USE_SUBJECT =
            new JetStreamError(400, 10137, "consumer with multiple subject filters cannot use subject based API");
    public static final JetStreamError CONSUMER_SUBJECT_FILTERS_CANNOT_OVERLAP =
            new JetStreamError(400, 10138, "consumer subject filters cannot overlap");
    public static final JetStreamError CONSUMER_FILTER_IN_FILTERSUBJECTS_CANNOT_BE_EMPTY =
            new JetStreamError(400, 10139, "consumer filter in FilterSubjects cannot be empty");
    public static final JetStreamError DUPLICATE_SOURCE_CONFIGURATION_DETECTED =
            new JetStreamError(400, 10140, "duplicate source configuration detected");
    public static final JetStreamError SOURCED_STREAM_NAME_IS_INVALID =
            new JetStreamError(400, 10141, "sourced stream name is invalid");
    public static final JetStreamError MIRRORED_STREAM_NAME_IS_INVALID =
            new JetStreamError(400, 10142, "mirrored stream name is invalid");
    public static final JetStreamError STREAM_MIRRORS_CAN_NOT_HAVE_FIRST_SEQUENCE_CONFIGURED =
            new JetStreamError(400, 10143, "stream mirrors can not have first sequence configured");
    public static final JetStreamError SOURCE_WITH_MULTIPLE_SUBJECT_TRANSFORMS_CANNOT_ALSO_HAVE = new JetStreamError(
            400, 10144, "source with multiple subject transforms cannot also have a single subject filter");
    public static final JetStreamError SOURCE_SUBJECT_FILTER_IS_INVALID =
            new JetStreamError(400, 10145, "source subject filter is invalid");
    public static final JetStreamError SOURCE_TRANSFORM_DESTINATION_IS_INVALID =
            new JetStreamError(400, 10146, "source transform destination is invalid");
    public static final JetStreamError SOURCE_FILTERS_CAN_NOT_OVERLAP =
            new JetStreamError(400, 10147, "source filters can not overlap");
    public static final JetStreamError CONSUMER_ALREADY_EXISTS =
            new JetStreamError(400, 10148, "consumer already exists");
    public static final JetStreamError CONSUMER_DOES_NOT_EXIST =
            new JetStreamError(400, 10149, "consumer does not exist");
    public static final JetStreamError MIRROR_WITH_MULTIPLE_SUBJECT_TRANSFORMS_CANNOT_ALSO_HAVE = new JetStreamError(
            400, 10150, "mirror with multiple subject transforms cannot also have a single subject filter");
    public static final JetStreamError MIRROR_SUBJECT_FILTER_IS_INVALID =
            new JetStreamError(400, 10151, "mirror subject filter is invalid");
    public static final JetStreamError MIRROR_SUBJECT_FILTERS_CAN_NOT_OVERLAP =
            new JetStreamError(400, 10152, "mirror subject filters can not overlap");
    public static final JetStreamError CONSUMER_INACTIVE_THRESHOLD_EXCEEDS_SYSTEM_LIMIT_OF =
            new JetStreamError(400, 10153, "consumer inactive threshold exceeds system limit of {limit}");
    public static final JetStreamError MIRROR_TRANSFORM_DESTINATION_IS_INVALID =
            new JetStreamError(400, 10154, "mirror transform destination is invalid");
    public static final JetStreamError STREAM_TRANSFORM_SOURCE =
            new JetStreamError(400, 10155, "stream transform source: {err}");
    public static final JetStreamError STREAM_TRANSFORM = new JetStreamError(400, 10156, "stream transform: {err}");
    public static final JetStreamError PEDANTIC_MODE = new JetStreamError(400, 10157, "pedantic mode");
    public static final JetStreamError PRIORITY_POLICY_WITHOUT_GROUP =
            new JetStreamError(400, 10159, "Setting PriorityPolicy requires at least one PriorityGroup to be set");
    public static final JetStreamError PRIORITY_GROUP_NOT_FOUND =
            new JetStreamError(400, 10160, "Provided priority group does not exist for this consumer");
    public static final JetStreamError PRIORITY_GROUP_NAME_EMPTY =
            new JetStreamError(400, 10161, "Group name cannot be an empty string");
    public static final JetStreamError PRIORITY_GROUP_NAME_INVALID = new JetStreamError(
            400, 10162, "Valid priority group name must match A-Z, a-z, 0-9, -_/=)+ and may not exceed 16 characters");
    public static final JetStreamError WRONG_LAST_SEQUENCE_IN_BATCH =
            new JetStreamError(400, 10164, "wrong last sequence");
    public static final JetStreamError INVALID_PER_MESSAGE_TTL =
            new JetStreamError(400, 10165, "invalid per-message TTL");
    public static final JetStreamError PER_MESSAGE_TTL_IS_DISABLED =
            new JetStreamError(400, 10166, "per-message TTL is disabled");
    public static final JetStreamError MESSAGE_COUNTERS_IS_DISABLED =
            new JetStreamError(400, 10168, "message counters is disabled");
    public static final JetStreamError COUNTER_INCREMENT_MISSING =
            new JetStreamError(400, 10169, "message counter increment is missing");
    public static final JetStreamError COUNTER_HAS_PAYLOAD =
            new JetStreamError(400, 10170, "message counter has payload");
    public static final JetStreamError COUNTER_INCREMENT_INVALID =
            new JetStreamError(400, 10171, "message counter increment is invalid");
    public static final JetStreamError COUNTER_BROKEN = new JetStreamError(400, 10172, "message counter is broken");
    public static final JetStreamError MIRROR_WITH_COUNTERS =
            new JetStreamError(400, 10173, "stream mirrors can not also calculate counters");
    public static final JetStreamError ATOMIC_PUBLISH_IS_DISABLED =
            new JetStreamError(400, 10174, "atomic publish is disabled");
    public static final JetStreamError PRIORITY_GROUPS_WITH_PUSH_CONSUMER =
            new JetStreamError(400, 10178, "priority groups can not be used with push consumers");
    public static final JetStreamError ATOMIC_SEQUENCE_MISSING =
            new JetStreamError(400, 10175, "atomic publish sequence is missing");
    public static final JetStreamError ATOMIC_BATCH_INCOMPLETE =
            new JetStreamError(400, 10176, "atomic publish batch is incomplete");
    public static final JetStreamError ATOMIC_UNSUPPORTED_HEADER =
            new JetStreamError(400, 10177, "atomic publish unsupported header used: {header}");
    public static final JetStreamError ATOMIC_BATCH_ID_INVALID =
            new JetStreamError(400, 10179, "atomic publish batch ID is invalid");
    public static final JetStreamError JETSTREAM_MINIMUM_API_LEVEL_REQUIRED =
            new JetStreamError(412, 10185, "JetStream minimum api level required");
    public static final JetStreamError MIRROR_WITH_SCHEDULES =
            new JetStreamError(400, 10186, "stream mirrors can not also schedule messages");
    public static final JetStreamError SOURCE_WITH_SCHEDULES =
            new JetStreamError(400, 10187, "stream source can not also schedule messages");
    public static final JetStreamError MESSAGE_SCHEDULES_IS_DISABLED =
            new JetStreamError(400, 10188, "message schedules is disabled");
    public static final JetStreamError SCHEDULE_PATTERN_INVALID =
            new JetStreamError(400, 10189, "message schedules pattern is invalid");
    public static final JetStreamError SCHEDULE_TARGET_INVALID =
            new JetStreamError(400, 10190, "message schedules target is invalid");
    public static final JetStreamError SCHEDULE_TTL_INVALID =
            new JetStreamError(400, 10191, "message schedules invalid per-message TTL");
    public static final JetStreamError SCHEDULE_ROLLUP_INVALID =
            new JetStreamError(400, 10192, "message schedules invalid rollup");
    public static final JetStreamError MISSING_SEQUENCE_FOR_EXPECTED_LAST_SEQUENCE_PER_SUBJECT =
            new JetStreamError(400, 10193, "missing sequence for expected last sequence per subject");
    public static final JetStreamError PRIORITY_GROUPS_WITHOUT_POLICY =
            new JetStreamError(400, 10196, "consumer can not have priority groups when policy is none");
    public static final JetStreamError PRIORITY_TIMEOUT_WITHOUT_POLICY =
            new JetStreamError(400, 10197, "PinnedTTL cannot be set when PriorityPolicy is none");
    public static final JetStreamError MIRROR_WITH_ATOMIC_PUBLISH =
            new JetStreamError(400, 10198, "stream mirrors can not also use atomic publishing");
    public static final JetStreamError ATOMIC_BATCH_TOO_LARGE =
            new JetStreamError(400, 10199, "atomic publish batch is too large: {size}");
    public static final JetStreamError ATOMIC_COMMIT_INVALID =
            new JetStreamError(400, 10200, "atomic publish batch commit is invalid");
    public static final JetStreamError ATOMIC_DUPLICATE_MESSAGE =
            new JetStreamError(400, 10201, "atomic publish batch contains duplicate message id");
    public static final JetStreamError SCHEDULE_SOURCE_INVALID =
            new JetStreamError(400, 10203, "message schedules source is invalid");
    public static final JetStreamError INVALID_RESET = new JetStreamError(400, 10204, "invalid reset: {err}");
    public static final JetStreamError BATCH_PUBLISH_IS_DISABLED =
            new JetStreamError(400, 10205, "batch publish is disabled");
    public static final JetStreamError ATOMIC_TOO_MANY_IN_FLIGHT =
            new JetStreamError(429, 10210, "atomic publish too many inflight");
    public static final JetStreamError SCHEDULER_INVALID =
            new JetStreamError(400, 10212, "message schedules invalid scheduler");
    public static final JetStreamError SCHEDULE_TIME_ZONE_INVALID =
            new JetStreamError(400, 10223, "message schedules time zone is invalid");
    public static final JetStreamError CONSUMER_STREAM_IDENTITY_MISMATCH =
            new JetStreamError(400, 10225, "consumer's stream identity does not match: {msg}");

    private JetStreamErrors() {}
}
