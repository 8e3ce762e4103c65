using static TorchSharp.torch;

namespace Ecom.Training.Deep;

/// <summary>Adds tensors without using the + operator.</summary>
/// <remarks>
/// The operator creates a temporary scalar on each call, which the garbage collector can free while native code still
/// reads it. That makes training fail intermittently.
/// </remarks>
internal static class Sums
{
    private static readonly TorchSharp.Scalar _one = 1;

    public static Tensor Plus(this Tensor left, Tensor right) => left.add(right, _one);

    public static Tensor Plus(this Tensor left, TorchSharp.Scalar right) => left.add(right, _one);
}
