using System.Text;
using Ecom.Console.Layout;

namespace Ecom.Console.Live;

/// <summary>Computes the geometry of the rate chart.</summary>
internal static class Axis
{
    private static readonly int[] _steps = [1, 2, 5, 10];

    /// <summary>
    /// Returns the smallest of 1, 2 or 5 times a power of ten that is not below the largest value, and at least 1.
    /// </summary>
    public static double Top(double largest)
    {
        if (largest <= 1)
        {
            return 1;
        }

        var power = Math.Pow(10, Math.Floor(Math.Log10(largest)));
        return _steps.Select(step => step * power).First(top => top >= largest);
    }

    /// <summary>
    /// Returns an SVG path through the values, with the newest on the right and gaps for null values.
    /// </summary>
    /// <param name="values">The values, oldest first.</param>
    /// <param name="capacity">The number of values that fill the width, at least 2.</param>
    /// <param name="top">The value at the top edge, greater than 0.</param>
    /// <param name="width">The width of the plot.</param>
    /// <param name="height">The height of the plot.</param>
    /// <param name="closed">
    /// Whether to extend the path to the bottom edge at both ends, so that it can be filled.
    /// </param>
    public static string Path(
        IReadOnlyList<double?> values, int capacity, double top, double width, double height, bool closed)
    {
        var path = new StringBuilder();
        double? last = null;
        foreach (var (index, value) in values.Index())
        {
            var x = width * (capacity - values.Count + index) / (capacity - 1);
            if (value is null)
            {
                Close();
                continue;
            }

            var y = height * (1 - (value.Value / top));
            if (last is null)
            {
                path.Append(closed ? $"M{Show.Svg(x)} {Show.Svg(height)}L" : "M");
            }
            else
            {
                path.Append('L');
            }

            path.Append(Show.Svg(x)).Append(' ').Append(Show.Svg(y));
            last = x;
        }

        Close();
        return path.ToString();

        void Close()
        {
            if (closed && last is not null)
            {
                path.Append('L').Append(Show.Svg(last.Value)).Append(' ').Append(Show.Svg(height)).Append('Z');
            }

            last = null;
        }
    }
}
