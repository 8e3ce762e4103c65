namespace Ecom.Algorithms.Numerics;

/// <summary>Reflections that bring a symmetric matrix to tridiagonal form (tred2).</summary>
internal static class Householder
{
    /// <summary>Replaces z by the product of the reflections; d takes the diagonal, e what is next to it.</summary>
    public static void Tridiagonalise(double[] z, int n, double[] d, double[] e)
    {
        for (var i = n - 1; i > 0; i--)
        {
            var scale = 0.0;
            for (var k = 0; k < i; k++)
            {
                scale += Math.Abs(z[(i * n) + k]);
            }

            d[i] = 0;
            if (i == 1 || scale == 0)
            {
                e[i] = z[(i * n) + i - 1];
                continue;
            }

            d[i] = Reflect(z, n, e, i, scale);
        }

        d[0] = 0;
        e[0] = 0;
        for (var i = 0; i < n; i++)
        {
            Accumulate(z, n, d, i);
        }
    }

    private static double Reflect(double[] z, int n, double[] e, int i, double scale)
    {
        var h = 0.0;
        for (var k = 0; k < i; k++)
        {
            z[(i * n) + k] /= scale;
            h += z[(i * n) + k] * z[(i * n) + k];
        }

        var f = z[(i * n) + i - 1];
        var g = f >= 0 ? -Math.Sqrt(h) : Math.Sqrt(h);
        e[i] = scale * g;
        h -= f * g;
        z[(i * n) + i - 1] = f - g;
        f = 0;
        for (var j = 0; j < i; j++)
        {
            z[(j * n) + i] = z[(i * n) + j] / h;
            g = 0;
            for (var k = 0; k <= j; k++)
            {
                g += z[(j * n) + k] * z[(i * n) + k];
            }

            for (var k = j + 1; k < i; k++)
            {
                g += z[(k * n) + j] * z[(i * n) + k];
            }

            e[j] = g / h;
            f += e[j] * z[(i * n) + j];
        }

        ReflectRest(z, n, e, i, f / (h + h));
        return h;
    }

    // Applies the reflection of row i to the lower triangle above that row.
    private static void ReflectRest(double[] z, int n, double[] e, int i, double half)
    {
        for (var j = 0; j < i; j++)
        {
            var f = z[(i * n) + j];
            var g = e[j] - (half * f);
            e[j] = g;
            for (var k = 0; k <= j; k++)
            {
                z[(j * n) + k] -= (f * e[k]) + (g * z[(i * n) + k]);
            }
        }
    }

    private static void Accumulate(double[] z, int n, double[] d, int i)
    {
        if (d[i] != 0)
        {
            for (var j = 0; j < i; j++)
            {
                var g = 0.0;
                for (var k = 0; k < i; k++)
                {
                    g += z[(i * n) + k] * z[(k * n) + j];
                }

                for (var k = 0; k < i; k++)
                {
                    z[(k * n) + j] -= g * z[(k * n) + i];
                }
            }
        }

        d[i] = z[(i * n) + i];
        z[(i * n) + i] = 1;
        for (var j = 0; j < i; j++)
        {
            z[(j * n) + i] = 0;
            z[(i * n) + j] = 0;
        }
    }
}
