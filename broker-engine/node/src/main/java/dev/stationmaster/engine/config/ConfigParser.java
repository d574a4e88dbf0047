package dev.stationmaster.engine.config;

import dev.stationmaster.engine.config.ConfigValue.Block;
import dev.stationmaster.engine.config.ConfigValue.Entry;
import dev.stationmaster.engine.config.ConfigValue.Items;
import dev.stationmaster.engine.config.ConfigValue.Scalar;
import dev.stationmaster.engine.input.InvalidInputException;
import dev.stationmaster.engine.input.TextFiles;
import dev.stationmaster.engine.input.UserPaths;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;

/// Parses nats-server's configuration syntax, extended so that JSON is a subset of it.
///
/// `$NAME` is the value of an earlier key in the same or an enclosing map, or else of an environment variable. An
/// included file cannot refer to keys of the file that includes it.
final class ConfigParser {
    /// Of a file and everything that it includes.
    static final int BYTES_MAX = 4 << 20;

    static final int VALUES_MAX = 250_000;
    static final int DEPTH_MAX = 32;
    static final int INCLUDES_MAX = 1_000;

    private static final String VALUE_TERMINATORS = ",;]}";
    private static final Pattern BCRYPT_PREFIX = Pattern.compile("\\$2[abxy]\\$");

    private final Map<String, String> environment;
    private Deque<Map<String, Entry>> scopes = new ArrayDeque<>();
    private long characters;
    private int values;
    private int depth;
    private int includes;

    private ConfigParser(Map<String, String> environment) {
        this.environment = environment;
    }

    /// @param file names the text in errors; includes are relative to it
    /// @throws ConfigException at the first syntax error
    static Block parse(String text, Path file, Map<String, String> environment) {
        return new Block(new ConfigParser(environment).file(text, file));
    }

    private List<Entry> file(String text, Path file) {
        characters += text.length();
        ConfigScanner in = new ConfigScanner(text, new Location(file, 1));
        List<Entry> entries = new ArrayList<>();
        Deque<Map<String, Entry>> outerScopes = scopes;
        scopes = new ArrayDeque<>();
        scopes.push(new HashMap<>());
        for (in.skipLines(); !in.atEnd(); in.skipLines()) {
            if (in.at("{")) {
                bracedEntries(in, entries);
            } else {
                entry(in, entries);
                // nats-server tolerates a surplus brace at the top level, and files in use have one.
                separator(in, "}");
                in.accept("}");
            }
        }
        scopes = outerScopes;
        return entries;
    }

    private void bracedEntries(ConfigScanner in, List<Entry> entries) {
        Location opening = in.location();
        in.accept("{");
        while (!closes(in, "}", opening)) {
            entry(in, entries);
            separator(in, "}");
        }
    }

    private static boolean closes(ConfigScanner in, String bracket, Location opening) {
        in.skipLines();
        if (in.atEnd()) {
            throw new ConfigException(opening, "the bracket that opens here has no closing '" + bracket + "'");
        }
        return in.accept(bracket);
    }

    private static void separator(ConfigScanner in, String closingBracket) {
        boolean newLine = in.skipLines();
        if (!in.accept(",;") && !newLine && !in.atEnd() && !in.at(closingBracket)) {
            throw in.error("expected a comma or a new line after the value, but found " + in.describeNext()
                    + "; put values that contain spaces or special characters in quotes");
        }
    }

    private void entry(ConfigScanner in, List<Entry> entries) {
        Location location = in.location();
        boolean quoted = in.at("\"'");
        String key = quoted ? in.quoted() : in.unquoted(":={[" + VALUE_TERMINATORS);
        if (!quoted && key.isEmpty()) {
            throw in.error("expected a key, but found " + in.describeNext());
        }
        in.skipSpaces();
        if (!quoted && key.equalsIgnoreCase("include") && !in.at(":=")) {
            include(in).forEach(included -> add(included, entries));
            return;
        }
        boolean newLine = in.skipLines();
        if (in.accept(":=")) {
            in.skipSpaces();
            newLine = in.at("\n") && in.skipLines();
        }
        // Otherwise a key without a value would swallow the setting on the next line.
        if (in.atEnd() || in.at(VALUE_TERMINATORS) || (newLine && !quoted && !in.at("{[\"'"))) {
            throw new ConfigException(location, "'" + key + "' has no value");
        }
        ConfigValue value = value(in);
        boolean jsonNull = quoted && value.equals(new Scalar("null", false));
        if (!jsonNull) {
            add(new Entry(key, value, location), entries);
        }
    }

    private void add(Entry entry, List<Entry> entries) {
        entries.add(entry);
        scopes.element().put(entry.key(), entry);
    }

    private ConfigValue value(ConfigScanner in) {
        countValues(in, 1);
        if (in.at("{[")) {
            descend(in);
            ConfigValue value = in.at("{") ? block(in) : items(in);
            depth--;
            return value;
        }
        if (in.at("\"'(")) {
            return new Scalar(in.at("(") ? in.blockString() : in.quoted(), true);
        }
        String text = in.unquoted(VALUE_TERMINATORS);
        if (text.isEmpty()) {
            throw in.error("expected a value, but found " + in.describeNext());
        }
        boolean variable = text.startsWith("$") && !BCRYPT_PREFIX.matcher(text).lookingAt();
        return variable ? variable(in, text.substring(1)) : new Scalar(text, false);
    }

    private Block block(ConfigScanner in) {
        List<Entry> entries = new ArrayList<>();
        scopes.push(new HashMap<>());
        bracedEntries(in, entries);
        scopes.pop();
        return new Block(entries);
    }

    private Items items(ConfigScanner in) {
        Location opening = in.location();
        List<Entry> entries = new ArrayList<>();
        in.accept("[");
        while (!closes(in, "]", opening)) {
            Location location = in.location();
            entries.add(new Entry("", value(in), location));
            separator(in, "]");
        }
        return new Items(entries);
    }

    private ConfigValue variable(ConfigScanner in, String name) {
        for (Map<String, Entry> scope : scopes) {
            Entry entry = scope.get(name);
            if (entry != null) {
                entry.markAsVariable();
                countValues(in, entry.value().count());
                return entry.value();
            }
        }
        String text = environment.get(name);
        if (text == null) {
            throw in.error("variable $" + name + " is not defined above this line or in the environment;"
                    + " if it is not a variable, put it in quotes");
        }
        if (text.isBlank()) {
            throw in.error("environment variable " + name + " is empty");
        }
        return environmentValue(in, name, text.strip());
    }

    /// Lists, maps, quotes and references are parsed, as nats-server does. Any other text is one value, so a generated
    /// password is not cut off at a comma.
    private ConfigValue environmentValue(ConfigScanner referrer, String name, String text) {
        ConfigScanner in = new ConfigScanner(text, referrer.location());
        boolean reference = in.at("$") && environment.containsKey(text.substring(1));
        if (!reference && !in.at("{[\"'")) {
            return new Scalar(text, false);
        }
        descend(in);
        ConfigValue value = value(in);
        depth--;
        if (!in.atEnd()) {
            throw referrer.error("environment variable " + name + " has text after the closing quote or bracket");
        }
        return value;
    }

    private List<Entry> include(ConfigScanner in) {
        String name = in.at("\"'") ? in.quoted() : in.unquoted(VALUE_TERMINATORS);
        if (name.isEmpty()) {
            throw in.error("'include' requires a file name");
        }
        requireAtMost(in, "included files", ++includes, INCLUDES_MAX);
        Path file;
        String text;
        try {
            file = UserPaths.resolve(in.location().file().resolveSibling(""), name);
            text = TextFiles.read(file, BYTES_MAX);
        } catch (InvalidInputException e) {
            throw in.error("include failed: " + e.getMessage());
        }
        requireAtMost(in, "characters (counting included files)", characters + text.length(), BYTES_MAX);
        descend(in);
        List<Entry> entries = file(text, file);
        depth--;
        return entries;
    }

    private void descend(ConfigScanner in) {
        requireAtMost(in, "levels of nested brackets, includes or variables", ++depth, DEPTH_MAX);
    }

    private void countValues(ConfigScanner in, int count) {
        values += count;
        requireAtMost(in, "values", values, VALUES_MAX);
    }

    private static void requireAtMost(ConfigScanner in, String what, long value, int limit) {
        if (value > limit) {
            throw in.error(String.format(
                    Locale.ROOT, "the configuration has %,d %s, which exceeds the limit of %,d", value, what, limit));
        }
    }
}
