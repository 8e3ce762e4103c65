using System.Globalization;
using System.Net;
using System.Text;

namespace Ecom.Profiling.Reports;

/// <summary>Draws a table as SVG in which larger values are darker. It works on both light and dark pages.</summary>
internal static class HeatMap
{
    private const int Left = 96;
    private const int Top = 44;
    private const int MinColumnWidth = 58;
    private const int CharWidth = 7;
    private const int RowHeight = 26;

    /// <param name="title">The title of the chart.</param>
    /// <param name="columns">The column headings.</param>
    /// <param name="rows">The heading and cells of each row. A cell has a share from 0 to 1 and a text.</param>
    public static string Draw(
        string title,
        IReadOnlyList<string> columns,
        IReadOnlyList<(string Head, IReadOnlyList<(double Share, string Text)?> Cells)> rows)
    {
        var column = Math.Max(MinColumnWidth, CharWidth * columns.Select(head => head.Length).DefaultIfEmpty().Max());
        var (width, height) = (Left + (column * columns.Count) + 4, Top + (RowHeight * rows.Count) + 4);
        var svg = new StringBuilder();
        svg.Append(CultureInfo.InvariantCulture, $"<svg xmlns=\"http://www.w3.org/2000/svg\" role=\"img\" ");
        svg.Append(CultureInfo.InvariantCulture, $"width=\"{width}\" viewBox=\"0 0 {width} {height}\" ");
        svg.Append(CultureInfo.InvariantCulture, $"font-size=\"11\" fill=\"currentColor\">");
        svg.Append(CultureInfo.InvariantCulture, $"<title>{WebUtility.HtmlEncode(title)}</title>");
        Write(0, 14, "start", title);
        foreach (var (at, head) in columns.Index())
        {
            Write(Left + (column * at) + (column / 2), Top - 8, "middle", head);
        }

        foreach (var (line, (head, cells)) in rows.Index())
        {
            var y = Top + (RowHeight * line);
            Write(Left - 8, y + 17, "end", head);
            foreach (var (at, cell) in cells.Index())
            {
                if (cell is var (share, text))
                {
                    var x = Left + (column * at);
                    svg.Append(CultureInfo.InvariantCulture, $"<rect x=\"{x}\" y=\"{y}\" width=\"{column - 2}\" ");
                    svg.Append(CultureInfo.InvariantCulture, $"height=\"{RowHeight - 2}\" rx=\"3\" fill=\"#2a8a96\" ");
                    var shade = 0.06 + (0.44 * Math.Clamp(share, 0, 1));
                    svg.Append(CultureInfo.InvariantCulture, $"fill-opacity=\"{shade:0.##}\"/>");
                    Write(x + (column / 2) - 1, y + 16, "middle", text);
                }
            }
        }

        return svg.Append("</svg>").ToString();

        void Write(int x, int y, string anchor, string text)
        {
            svg.Append(CultureInfo.InvariantCulture, $"<text x=\"{x}\" y=\"{y}\" text-anchor=\"{anchor}\">");
            svg.Append(CultureInfo.InvariantCulture, $"{WebUtility.HtmlEncode(text)}</text>");
        }
    }
}
