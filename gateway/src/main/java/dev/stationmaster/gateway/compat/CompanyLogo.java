package dev.stationmaster.gateway.compat;

import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.metadata.SettingsStore;
import java.util.Base64;
import java.util.Locale;

/// The image that clients of the Memphis.dev API show as the company logo, stored as a data URI. Thread-safe.
public final class CompanyLogo {
    public static final String SETTING = "company_logo";
    private static final int BYTES_MAX = 256 * 1024;

    private final SettingsStore store;

    public CompanyLogo(SettingsStore store) {
        this.store = store;
    }

    /// Returns the data URI, or `""` if there is no logo.
    public String get() {
        return store.get(SETTING).orElse("");
    }

    /// Returns the data URI.
    ///
    /// @throws Refusal `REFUSED` for another file type, or an empty or large file
    public String set(String filename, byte[] image) {
        String mediaType = switch (filename.substring(filename.lastIndexOf('.') + 1)
                .toLowerCase(Locale.ROOT)) {
            case "png" -> "image/png";
            case "jpg", "jpeg" -> "image/jpeg";
            default ->
                throw rejected("File " + filename + " is not supported; only .png, .jpg and .jpeg files are accepted");
        };
        if (image.length == 0 || image.length > BYTES_MAX) {
            throw rejected(String.format(
                    Locale.ROOT, "The logo must have between 1 and %,d bytes, but has %,d", BYTES_MAX, image.length));
        }
        String uri = "data:" + mediaType + ";base64," + Base64.getEncoder().encodeToString(image);
        store.put(SETTING, uri);
        return uri;
    }

    public void remove() {
        store.remove(SETTING);
    }

    private static Refusal rejected(String message) {
        return new Refusal(Refusal.Kind.REFUSED, "SM-REQUEST-INVALID", message);
    }
}
