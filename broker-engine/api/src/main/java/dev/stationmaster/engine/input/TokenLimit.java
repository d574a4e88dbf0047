package dev.stationmaster.engine.input;

import java.util.Locale;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.json.JsonMapper;

/// Bounds the heap that one parsed document takes. A limit on its bytes does not: each token becomes objects of up to
/// 80
/// bytes, so 8 MiB of `{},` take 230 MB. A token is a value, a field name or a bracket.
public final class TokenLimit {
    /// 5,000 for each MB of heap, so that a document takes at most two fifths of it; at most 10 million.
    public static final int TOKENS_MAX = (int) Math.min(Runtime.getRuntime().maxMemory() / 200, 10_000_000);

    private TokenLimit() {}

    public static Optional<String> violation(byte[] json) {
        return violation(json, 0, json.length);
    }

    /// Counts without building a tree. Syntax errors are left to the caller's parser.
    ///
    /// @return a predicate such as "has 900,000 tokens, which exceeds ...", or empty within the limit
    public static Optional<String> violation(byte[] json, int offset, int length) {
        if (length <= TOKENS_MAX) {
            return Optional.empty();
        }
        long tokens = 0;
        try (JsonParser parser = JsonMapper.shared().createParser(json, offset, length)) {
            while (parser.nextToken() != null) {
                tokens++;
            }
        } catch (JacksonException _) {
            // The caller's parser stops at the same token.
        }
        return violation(tokens);
    }

    public static Optional<String> violation(long tokens) {
        return tokens <= TOKENS_MAX
                ? Optional.empty()
                : Optional.of(String.format(
                        Locale.ROOT,
                        "has %,d tokens (values, field names and brackets), which exceeds the limit of %,d for this"
                                + " heap size",
                        tokens,
                        TOKENS_MAX));
    }
}
