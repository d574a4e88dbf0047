package dev.stationmaster.gateway.export;

import dev.stationmaster.engine.input.InvalidInputException;
import dev.stationmaster.engine.metrics.registry.OtlpSettings;
import dev.stationmaster.gateway.Environment;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// What the gateway exports, and where.
///
/// @param prefixes of the Memphis.dev exporter's names; each one repeats all of them
/// @param perPartition false to sum the series of a station over its partitions
/// @param seriesMax limit for the sampled meters, and separately for the Memphis.dev exporter's names
public record MetricsSettings(List<String> prefixes, boolean perPartition, int seriesMax, Optional<OtlpSettings> otlp) {
    static final String SERIES_MAX_VARIABLE = "STATIONMASTER_METRICS_SERIES_MAX";
    static final String SUM_PARTITIONS_VARIABLE = "STATIONMASTER_METRICS_SUM_PARTITIONS";
    private static final String PREFIXES_VARIABLE = "STATIONMASTER_METRICS_PREFIXES";

    public static final MetricsSettings DEFAULT =
            new MetricsSettings(List.of("memphis"), true, 40_000, Optional.empty());

    /// @throws InvalidInputException if the prefixes or an OTLP variable are invalid
    /// @throws dev.stationmaster.gateway.GatewayConfig.InvalidConfigException if another variable is
    public static MetricsSettings from(Map<String, String> variables) {
        Environment environment = new Environment(variables);
        MetricsSettings settings = new MetricsSettings(
                environment
                        .text(PREFIXES_VARIABLE)
                        .map(MetricsSettings::parsePrefixes)
                        .orElse(DEFAULT.prefixes),
                !environment.flag(SUM_PARTITIONS_VARIABLE),
                (int) environment.number(SERIES_MAX_VARIABLE, DEFAULT.seriesMax, 1_000, 10_000_000),
                OtlpSettings.from(variables));
        environment.check();
        return settings;
    }

    private static List<String> parsePrefixes(String value) {
        List<String> prefixes = Arrays.stream(value.split(",", -1))
                .map(String::strip)
                .distinct()
                .toList();
        if (!prefixes.stream().allMatch(prefix -> prefix.matches("[a-zA-Z_][a-zA-Z0-9_]*"))) {
            throw new InvalidInputException("%s is '%s', but must be a list of metric prefixes, such as memphis,nats"
                    .formatted(PREFIXES_VARIABLE, value));
        }
        return prefixes;
    }
}
