package dev.stationmaster.desktop.cli;

import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/// An option value of the form `KEY=VALUE`. picocli's map options drop repeated keys and give quotes a meaning.
record KeyValue(String key, String value) {

    /// Splits at the first `=`.
    static final class Converter implements ITypeConverter<KeyValue> {
        @Override
        public KeyValue convert(String text) {
            int separator = text.indexOf('=');
            if (separator < 0) {
                throw new TypeConversionException("'" + text + "' is not in KEY=VALUE format");
            }
            return new KeyValue(text.substring(0, separator), text.substring(separator + 1));
        }
    }
}
