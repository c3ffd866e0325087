// SPDX-License-Identifier: Apache-2.0
package dev.hearth.domain.input;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearth.domain.PropertyTests;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("platform")
class PathSyntaxTest {
    @ParameterizedTest
    @CsvSource(delimiter = ';', quoteCharacter = '#', textBlock = """
            WINDOWS ; "C:\\Users\\Büro A\\id"     ; C:\\Users\\Büro A\\id
            WINDOWS ; \u202aC:\\keys\\id          ; C:\\keys\\id
            WINDOWS ; \\\\?\\C:\\keys\\id         ; C:\\keys\\id
            WINDOWS ; \\\\nas\\share\\id          ; \\\\nas\\share\\id
            WINDOWS ; ~\\.ssh\\id                 ; ~/.ssh/id
            WINDOWS ; %UserProfile%\\.ssh\\id     ; ~/.ssh/id
            WINDOWS ; "C:\\keys\\id               ;
            WINDOWS ; C:\\keys\\a|b               ;
            WINDOWS ; C:\\keys\\a:b               ;
            UNIX    ; '/home/ann/a – b'           ; /home/ann/a – b
            UNIX    ; /Users/ann/My\\ Keys/id     ; /Users/ann/My Keys/id
            UNIX    ; “~\\.ssh\\id”               ; ~/.ssh/id
            UNIX    ; $HOME/id                    ; ~/id
            UNIX    ; $HOMEWORK/a|b               ; $HOMEWORK/a|b
            UNIX    ; ""                          ;
            """)
    void parsesPastedPath(PathSyntax syntax, String typed, String expected) {
        assertEquals(Optional.ofNullable(expected), syntax.parse(typed));
    }

    @Test
    void quotesAndPaddingNeverChangeThePath() {
        String alphabet = "abü .~/\\:*–'";
        PropertyTests.forAll(500, random -> {
            String text = random.ints(random.nextInt(10), 0, alphabet.length())
                    .mapToObj(index -> alphabet.substring(index, index + 1))
                    .collect(Collectors.joining());
            for (PathSyntax syntax : PathSyntax.values()) {
                assertEquals(syntax.parse(text), syntax.parse("\u00a0\"" + text + "\"\r\n"), text);
            }
        });
    }
}
