package dev.stationmaster.desktop.boot;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import javafx.geometry.Rectangle2D;
import org.junit.jupiter.api.Test;

class WindowPlacementTest {
    private static final Rectangle2D DESKTOP = new Rectangle2D(0, 0, 1920, 1040);
    private static final Rectangle2D LEFT = new Rectangle2D(-1280, 24, 1280, 656);

    @Test
    void aNewWindowIsCenteredAndNoLargerThanTheScreen() {
        assertThat(restore("", DESKTOP, LEFT)).isEqualTo("320 120 1280 800");
        assertThat(restore("", LEFT, DESKTOP)).isEqualTo("-1280 24 1280 656");
        assertThat(restore("", new Rectangle2D(0, 0, 800, 450))).isEqualTo("0 0 800 450");
    }

    @Test
    void aPlacementThatFitsIsKept() {
        assertThat(restore("-1200 40 1000 600 maximized", DESKTOP, LEFT)).isEqualTo("-1200 40 1000 600 maximized");
    }

    @Test
    void aWindowWhoseScreenIsGoneMovesToThePrimaryOne() {
        assertThat(restore("-1200 40 1000 600 maximized", DESKTOP)).isEqualTo("460 220 1000 600 maximized");
    }

    @Test
    void aWindowAcrossAnEdgeMovesIntoTheScreenThatShowsMostOfIt() {
        assertThat(restore("-900 -50 1000 900", DESKTOP, LEFT)).isEqualTo("-1000 24 1000 656");
        assertThat(restore("1900 1000 1 1", DESKTOP, LEFT)).isEqualTo("960 560 960 480");
    }

    @Test
    void anInvalidPreferenceIsIgnored() {
        for (String saved : List.of("NaN 0 1000 600", "0 0 -5 600", "0 0 99999999999 600", "0 0")) {
            assertThat(restore(saved, DESKTOP)).isEqualTo("320 120 1280 800");
        }
    }

    private static String restore(String saved, Rectangle2D... screens) {
        return WindowPlacement.restore(saved, List.of(screens)).format();
    }
}
