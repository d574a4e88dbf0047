package dev.stationmaster.engine.schema.json;

import dev.stationmaster.engine.schema.Comparison;
import dev.stationmaster.engine.schema.Comparison.Difference;
import dev.stationmaster.engine.schema.json.Inclusion.Gap;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/// What two versions ask differently.
final class Versions {
    private Versions() {}

    static Comparison compare(Shape older, Shape newer) {
        List<Difference> differences = new ArrayList<>();
        for (Gap gap : Inclusion.gaps(older, newer)) {
            String text = name(gap) + " " + gap.text() + " in the new version, so old messages may be rejected";
            differences.add(new Difference(gap.field(), true, false, text));
        }
        for (Gap gap : Inclusion.gaps(newer, older)) {
            String text = name(gap) + " " + gap.text() + " in the old version, so old readers may reject new messages";
            differences.add(new Difference(gap.field(), false, true, text));
        }
        List<String> order = newer.objects == null
                ? List.of()
                : List.copyOf(newer.objects.properties().keySet());
        differences.sort(Comparator.comparingInt(difference -> place(order, difference.field())));
        return new Comparison(differences);
    }

    private static String name(Gap gap) {
        return gap.field().isEmpty() ? "the message" : gap.field();
    }

    /// Place of a field's first name among the properties of the new text; what is not among them comes last.
    private static int place(List<String> order, String field) {
        int index = order.indexOf(field.split("[.\\[]", 2)[0]);
        return field.isEmpty() ? -1 : index < 0 ? order.size() : index;
    }
}
