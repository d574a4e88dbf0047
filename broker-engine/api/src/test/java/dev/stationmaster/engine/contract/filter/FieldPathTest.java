package dev.stationmaster.engine.contract.filter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.stationmaster.testing.TestRun;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FieldPathTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "amount|amount|amount",
                "order.lines[0].amount|order,lines,[0],amount|order.lines[0].amount",
                "customer.\"odd.name\"|customer,odd.name|customer.\"odd.name\"",
                "size|size|size",
                "body.size|size|size",
                "body.body|body|body.body",
                "body[2].headers|[2],headers|body[2].headers",
                "\"headers\".x|headers,x|body.headers.x"
            })
    void readsWhatAFilterCallsAField(String text, String steps, String written) {
        FieldPath path = FieldPath.parse(text);
        assertThat(path.steps()).containsExactly(steps.split(","));
        assertThat(path).hasToString(written);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "``|0|expected a field, such as amount or order.lines[0].amount",
                "order.|6|expected a field, such as amount or order.lines[0].amount",
                "two words|4|expected the end of the field; quote names that contain special characters",
                "\"open|0|missing closing quote",
                "headers.region|0|headers is a reserved word; use body.headers for a payload field of that name",
                "body|0|body is a reserved word; use body.body for a payload field of that name"
            })
    void saysWhereAPathIsWrong(String text, int from, String reason) {
        FilterSyntaxException wrong = catchThrowableOfType(FilterSyntaxException.class, () -> FieldPath.parse(text));
        assertThat(wrong.reason()).isEqualTo(reason);
        assertThat(wrong.from()).isEqualTo(from);
    }

    @Test
    void whatIsWrittenIsReadAsTheSame() {
        String[] names = {"amount", "size", "body", "header", "headers", "not", "a.b", "a b", "-x", "1st", "ä\"\\'", "$"
        };
        long seed = TestRun.seed();
        Random random = new Random(seed);
        for (int round = 0; round < 2_000; round++) {
            List<String> steps = new ArrayList<>();
            for (int i = 0; i <= random.nextInt(4); i++) {
                steps.add(
                        random.nextInt(4) == 0 ? "[" + random.nextInt(99) + "]" : names[random.nextInt(names.length)]);
            }
            FieldPath path = new FieldPath(steps);
            assertThat(FieldPath.parse(path.toString())).as("seed %s", seed).isEqualTo(path);
        }
    }
}
