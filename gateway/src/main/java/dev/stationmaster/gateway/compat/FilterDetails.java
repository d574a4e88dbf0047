package dev.stationmaster.gateway.compat;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// `getFilterDetails`: the values by which a list can be filtered. Each list has only some of the fields.
@JsonInclude(JsonInclude.Include.NON_NULL)
public record FilterDetails(
        @Nullable List<StationForm.TagForm> tags,
        @Nullable List<String> users,
        @Nullable List<String> storage,
        @Nullable List<String> type,
        @Nullable List<String> usage,
        @Nullable List<String> source) {

    public static final FilterDetails NONE = new FilterDetails(null, null, null, null, null, null);

    public static FilterDetails ofStations(StationForm.All all) {
        return new FilterDetails(
                tags(all.stations().stream().map(StationForm.Row::tags)),
                users(all.stations().stream().map(row -> row.station().createdByUsername())),
                List.of("memory", "disk"),
                null,
                null,
                null);
    }

    public static FilterDetails ofSchemas(List<SchemaForm.Row> schemas) {
        return new FilterDetails(
                tags(schemas.stream().map(SchemaForm.Row::tags)),
                users(schemas.stream().map(SchemaForm.Row::createdByUsername)),
                null,
                List.of("protobuf", "json", "graphql", "avro"),
                List.of("used", "not used"),
                null);
    }

    public static FilterDetails ofLogs(List<String> sources) {
        return new FilterDetails(null, null, null, List.of("info", "warn", "err"), null, sources);
    }

    private static List<StationForm.TagForm> tags(Stream<List<StationForm.TagForm>> lists) {
        return lists.flatMap(List::stream)
                .distinct()
                .sorted(Comparator.comparing(StationForm.TagForm::name))
                .toList();
    }

    private static List<String> users(Stream<String> names) {
        return names.filter(name -> !name.isEmpty()).distinct().sorted().toList();
    }
}
