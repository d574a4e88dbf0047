package dev.stationmaster.engine.config;

import dev.stationmaster.engine.net.TlsSettings;
import dev.stationmaster.engine.net.WebPages;
import dev.stationmaster.engine.net.WebSocketOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// `websocket: {listen | host, port, tls, no_tls, same_origin, allowed_origins, compression, advertise}`.
record WebSocketSection(ListenAddress address, Optional<TlsSettings> tls, WebPages pages, WebSocketOptions options) {

    static WebSocketSection read(Section root) {
        Setting setting = root.get("websocket", "ws");
        Section section = setting.section();
        section.reject(
                "authorization",
                "authentication",
                "no_auth_user",
                "jwt_cookie",
                "user_cookie",
                "pass_cookie",
                "token_cookie",
                "headers");
        section.ignore("handshake_timeout", "ping_interval");
        ListenAddress address = ListenAddress.read(section);
        Optional<TlsSettings> tls = TlsSection.read(section);
        Setting noTls = section.get("no_tls");
        if (!noTls.flag() && tls.isEmpty() && address.port().isPresent()) {
            if (noTls.isPresent()) {
                noTls.error("is false, but 'tls' is missing");
            } else {
                setting.warn("has no 'tls', so its connections are not encrypted; set 'no_tls: true' to confirm");
            }
        }
        List<PageOrigins.Origin> allowed = new ArrayList<>();
        Setting origins =
                section.get("allowed_origins", "allowed_origin", "allow_origins", "allow_origin", "origins", "origin");
        for (Setting origin : origins.oneOrMore()) {
            PageOrigins.Origin.of(origin.text())
                    .ifPresentOrElse(allowed::add, () -> origin.mustBe("an origin such as \"https://shop.example\""));
        }
        return new WebSocketSection(
                address,
                tls,
                new PageOrigins(tls.isPresent(), section.get("same_origin").flag(), allowed),
                new WebSocketOptions(
                        section.get("compression", "compress").flag(),
                        BareConfigFile.advertise(section.get("advertise"))));
    }
}
