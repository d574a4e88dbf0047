package dev.stationmaster.desktop.cli;

import dev.stationmaster.gateway.contract.MessagePlace;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/// A message on the command line: `2/12388`, or `2:12388` as `follow` prints it, is message 12388 of partition 2.
final class MessageWord implements ITypeConverter<MessagePlace> {
    private static final Pattern WORD = Pattern.compile("(\\d{1,9})[/:](\\d{1,18})");

    @Override
    public MessagePlace convert(String word) {
        Matcher parts = WORD.matcher(word);
        if (!parts.matches()) {
            throw new TypeConversionException(
                    "'" + word + "' is not a valid message; expected PARTITION/SEQUENCE, such as 2/12388");
        }
        return new MessagePlace(Integer.parseInt(parts.group(1)), Long.parseLong(parts.group(2)));
    }
}
