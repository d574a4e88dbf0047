package dev.stationmaster.desktop.feature.deadletters;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.desktop.feature.deadletters.DeadLettersModel.CauseKey;
import dev.stationmaster.desktop.feature.deadletters.DeadLettersModel.Row;
import dev.stationmaster.desktop.preview.PreviewLink;
import dev.stationmaster.desktop.task.DirectTaskRunner;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class DeadLettersModelTest {
    private static final CauseKey SCHEMA = new CauseKey("orders", "amount must be number, found text");
    private static final CauseKey DELIVERIES = new CauseKey("orders", "");

    private final PreviewLink link = new PreviewLink();
    private final DeadLettersModel model =
            new DeadLettersModel("", () -> link, new DirectTaskRunner(), Clock.systemUTC());

    @BeforeEach
    void look() {
        model.refresh();
        assertThat(rows()).as("several causes are closed at first").hasSize(3);
        model.toggle(SCHEMA);
    }

    @Test
    void aSingleCauseIsOpenAtFirst() {
        DeadLettersModel single =
                new DeadLettersModel("payments", () -> link, new DirectTaskRunner(), Clock.systemUTC());
        single.refresh();
        assertThat(single.rows(single.state().best().orElseThrow())).hasSize(1 + 2);
    }

    @Test
    void causesOpenAndClose() {
        assertThat(rows()).hasSize(3 + 12);
        model.toggle(DELIVERIES);
        assertThat(rows()).hasSize(3 + 12 + 3);
        model.toggle(SCHEMA);
        assertThat(rows()).hasSize(3 + 3);
        model.refresh();
        assertThat(rows()).as("after a refresh").hasSize(3 + 3);
    }

    @Test
    void aTextFindsLettersOfAllCauses() {
        model.textProperty().set("unknown");
        assertThat(rows()).hasSize(2).allMatch(Row.LetterRow.class::isInstance);
        model.textProperty().set("");
        assertThat(rows()).hasSize(3 + 12);
    }

    @Test
    void aCauseStandsForAllItsLetters() {
        choose(row -> row.key().equals(DELIVERIES));
        assertThat(model.chosenProperty().get().count()).isEqualTo(3);
        assertThat(model.chosenProperty().get().hasGroup()).isTrue();
        assertThat(model.chosenProperty().get().words()).containsExactly("--station=orders", "--cause=", "--max-id=17");
        assertThat(Objects.requireNonNull(model.inspectedProperty().get())
                        .letter()
                        .id())
                .as("the newest one is shown")
                .isEqualTo(13);
    }

    @Test
    void editsAreTriedOnSeveralLettersOfACauseThoughItIsClosed() {
        choose(row -> row.key().equals(DELIVERIES));
        List<Long> ids = new ArrayList<>();
        model.samples(
                model.chosenProperty().get(),
                letters -> letters.forEach(letter -> ids.add(letter.id())),
                failure -> {});
        assertThat(ids).containsExactly(13L, 14L, 15L);
    }

    @Test
    void whatNoGroupHadCannotGoBackToOne() {
        choose(row -> row.key().equals(SCHEMA));
        assertThat(model.chosenProperty().get().hasGroup()).isFalse();
    }

    @Test
    void causesAndLettersTogetherMeanNothing() {
        choose(row -> true);
        assertThat(model.chosenProperty().get().count()).isZero();
        assertThat(model.chosenProperty().get().refusal()).isNotEmpty();
    }

    @Test
    void aDropLeavesTheDeadLettersThatArrivedAfterTheyWereCounted() {
        choose(row -> row.key().equals(SCHEMA));
        DeadLettersModel.Chosen counted = model.chosenProperty().get();
        link.isFailing = true;
        model.refresh();
        choose(row -> row.key().equals(SCHEMA));
        assertThat(model.chosenProperty().get().count()).isGreaterThan(12);

        model.drop(counted, done -> {}, failure -> {});

        assertThat(link.calls).contains("drop [1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12]");
    }

    @Test
    void droppedLettersComeBackByUndoWithTheSameIds() {
        choose(row -> row instanceof Row.LetterRow(var letter, var _) && letter.id() <= 3);
        model.drop(model.chosenProperty().get(), done -> assertThat(done.undo()).isEqualTo(4), failure -> {});
        assertThat(rows()).extracting(Row::key).doesNotContain(1L, 2L, 3L).contains(4L);
        model.undo(4, failure -> {});
        assertThat(rows()).extracting(Row::key).contains(1L, 2L, 3L, 4L);
    }

    private List<Row> rows() {
        return model.rows(model.state().best().orElseThrow());
    }

    private void choose(Predicate<Row> which) {
        model.choose(rows().stream().filter(which).toList());
    }
}
