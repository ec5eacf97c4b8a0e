package io.moorage.benchmarks.report;

import java.util.Locale;

/** A drawing on a white background, in the colors that all plots use. Texts must not need escaping. */
public final class Svg {
    public static final String BLUE = "#0072b2";
    public static final String ORANGE = "#d55e00";

    private final StringBuilder elements = new StringBuilder();
    private final int width;
    private final int height;

    public Svg(int width, int height) {
        this.width = width;
        this.height = height;
        rectangle(0, 0, width, height, "white");
    }

    public void rectangle(double x, double y, double across, double down, String color) {
        elements.append(String.format(
                Locale.ROOT,
                "<rect x='%.1f' y='%.1f' width='%.1f' height='%.1f' fill='%s'/>%n",
                x,
                y,
                across,
                down,
                color));
    }

    public void text(double x, int y, String color, String content) {
        elements.append(
                String.format(Locale.ROOT, "<text x='%.1f' y='%d' fill='%s'>%s</text>%n", x, y, color, content));
    }

    @Override
    public String toString() {
        return "<svg xmlns='http://www.w3.org/2000/svg' width='%s' height='%s' font-family='sans-serif' font-size='13'>%n%s</svg>%n"
                .formatted(width, height, elements);
    }
}
