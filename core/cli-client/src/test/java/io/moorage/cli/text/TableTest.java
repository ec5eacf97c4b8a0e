package io.moorage.cli.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class TableTest {
    @Test
    void shouldNotPadEveryRowToAHugeCell() {
        var huge = "x".repeat(100_000);

        var text = new Table("A", "B").row(huge, "b").row("a", "b").toString();

        assertThat(text).contains(huge + "   b").hasSizeLessThan(101_000);
    }
}
