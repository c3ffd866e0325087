// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.testing;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.awt.Color;
import java.awt.Graphics2D;
import java.awt.image.BufferedImage;
import org.junit.jupiter.api.Test;

class ScreenshotsTest {
    /**
     * Draws a card.
     *
     * @param edgeAlpha the opacity, out of 255, of the card in the row above it
     */
    private static BufferedImage card(int edgeAlpha, String text) {
        BufferedImage image = new BufferedImage(200, 60, BufferedImage.TYPE_INT_RGB);
        Graphics2D graphics = image.createGraphics();
        graphics.setColor(Color.WHITE);
        graphics.fillRect(0, 0, 200, 60);
        graphics.setColor(new Color(9, 105, 218));
        graphics.fillRect(20, 21, 160, 30);
        graphics.setColor(new Color(9, 105, 218, edgeAlpha));
        graphics.fillRect(20, 20, 160, 1);
        graphics.setColor(Color.WHITE);
        graphics.drawString(text, 40, 40);
        graphics.dispose();
        return image;
    }

    @Test
    void ignoresSubpixelEdgesButDetectsChangedText() {
        assertTrue(Screenshots.looksSame(card(0, "2:09"), card(128, "2:09")));
        assertTrue(Screenshots.looksSame(card(255, "2:09"), card(128, "2:09")));
        assertFalse(Screenshots.looksSame(card(128, "2:09"), card(128, "2:10")));
        assertFalse(Screenshots.looksSame(card(0, "2:09"), new BufferedImage(200, 60, BufferedImage.TYPE_INT_RGB)));
    }

    /** Text behind a dialog varies by one level out of 255 between runs. */
    @Test
    void ignoresRoundingDifferencesInAnyNumberOfPixels() {
        assertTrue(Screenshots.looksSame(solid(new Color(60, 60, 60)), solid(new Color(61, 60, 59))));
        assertFalse(Screenshots.looksSame(solid(new Color(60, 60, 60)), solid(new Color(66, 66, 66))));
    }

    private static BufferedImage solid(Color colour) {
        BufferedImage image = new BufferedImage(200, 60, BufferedImage.TYPE_INT_RGB);
        Graphics2D graphics = image.createGraphics();
        graphics.setColor(colour);
        graphics.fillRect(0, 0, 200, 60);
        graphics.dispose();
        return image;
    }
}
