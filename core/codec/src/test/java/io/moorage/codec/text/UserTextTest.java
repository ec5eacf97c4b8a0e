package io.moorage.codec.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class UserTextTest {
    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE", "UTF-32LE", "UTF-32BE"})
    void shouldDecodeByTheByteOrderMark(String charset) throws IOException {
        assertThat(read("\uFEFFé\r\n日本\r\uFEFF😀", charset)).isEqualTo("é\n日本\n😀");
    }

    @Test
    void shouldLocateTextInAnotherEncoding() {
        assertThatThrownBy(() -> read("a\r\ncafé", "ISO-8859-1"))
                .hasMessageStartingWith("Line 2, column 4: the text is not valid UTF-8");
        assertThatThrownBy(() -> read("ab", "UTF-16LE")).hasMessageContaining("save the file as UTF-8");
    }

    @Test
    void shouldKeepAReplacementCharacterThatTheFileHas() throws IOException {
        assertThat(read("a\uFFFD", "UTF-8")).isEqualTo("a\uFFFD");
    }

    private static String read(String text, String charset) throws IOException {
        return UserText.read(new ByteArrayInputStream(text.getBytes(Charset.forName(charset))));
    }
}
