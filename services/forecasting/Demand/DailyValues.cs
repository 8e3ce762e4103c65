using System.Numerics.Tensors;

namespace Ecom.Forecasting.Demand;

/// <summary>Arithmetic on the values of the same days.</summary>
internal static class DailyValues
{
    public static double[] Times(this double[] values, double[] factors)
    {
        var products = new double[values.Length];
        TensorPrimitives.Multiply(values, factors.AsSpan(0, values.Length), products);
        return products;
    }
}
