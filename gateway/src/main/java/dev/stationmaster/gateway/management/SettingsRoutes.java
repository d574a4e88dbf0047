package dev.stationmaster.gateway.management;

import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.api.SettingsEndpoints;
import dev.stationmaster.gateway.compat.AnswerForms;
import dev.stationmaster.gateway.compat.ClusterConfigForm;
import dev.stationmaster.gateway.compat.ClusterSettings;
import dev.stationmaster.gateway.compat.CompanyLogo;
import dev.stationmaster.gateway.compat.RequestForms;
import dev.stationmaster.gateway.http.MultipartForm;

/// Serves [SettingsEndpoints].
public final class SettingsRoutes {
    private final ClusterSettings settings;
    private final CompanyLogo logo;

    public SettingsRoutes(ClusterSettings settings, CompanyLogo logo) {
        this.settings = settings;
        this.logo = logo;
    }

    public void addTo(ApiRouter router) {
        router.add(SettingsEndpoints.GET_CONFIG, _ -> settings.config());
        router.add(SettingsEndpoints.SET_CONFIG, this::setConfig);
        router.add(SettingsEndpoints.SET_ANALYTICS, this::setAnalytics);
        router.add(SettingsEndpoints.GET_LOGO, _ -> new AnswerForms.Logo(logo.get()));
        router.add(SettingsEndpoints.SET_LOGO, this::setLogo);
        router.add(SettingsEndpoints.DELETE_LOGO, _ -> deleteLogo());
    }

    private ClusterConfigForm setConfig(ApiRequest<ClusterConfigForm> request) {
        return settings.update(
                request.compatBody("dls_retention", "logs_retention", "gc_producer_consumer_retention_hours"));
    }

    private AnswerForms.Done setAnalytics(ApiRequest<RequestForms.Analytics> request) {
        settings.setSendAnalytics(request.compatBody().sendAnalytics());
        return new AnswerForms.Done();
    }

    private AnswerForms.Logo setLogo(ApiRequest<RequestForms.LogoUpload> request) {
        String contentType = request.http().headers().first("Content-Type").orElse("");
        MultipartForm.Upload file = MultipartForm.file(
                        contentType, request.http().body(), "file")
                .orElseThrow(() -> new Refusal(
                        Refusal.Kind.REFUSED,
                        "SM-REQUEST-INVALID",
                        "The request must be multipart/form-data with a file in the field 'file'"));
        return new AnswerForms.Logo(logo.set(file.filename(), file.content()));
    }

    private AnswerForms.Done deleteLogo() {
        logo.remove();
        return new AnswerForms.Done();
    }
}
