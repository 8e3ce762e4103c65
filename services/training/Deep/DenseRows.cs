using Ecom.Algorithms.Recommendation;
using static TorchSharp.torch;

namespace Ecom.Training.Deep;

/// <summary>Converts between sparse histories, dense tensors and arrays.</summary>
internal static class DenseRows
{
    // A field, since a temporary scalar may be freed while libtorch reads it.
    private static readonly TorchSharp.Scalar _epsilon = 1e-12f;

    /// <summary>Rows of a matrix as a tensor, users × items.</summary>
    /// <param name="interactions">The matrix.</param>
    /// <param name="users">The rows to convert.</param>
    /// <param name="binary">Whether to write 1 instead of each weight.</param>
    public static Tensor ToTensor(Interactions interactions, ReadOnlySpan<int> users, bool binary = false)
    {
        var values = new float[users.Length * interactions.ItemCount];
        for (var row = 0; row < users.Length; row++)
        {
            var items = interactions.GetItems(users[row]);
            var weights = interactions.GetWeights(users[row]);
            for (var at = 0; at < items.Length; at++)
            {
                values[(row * interactions.ItemCount) + items[at]] = binary ? 1 : weights[at];
            }
        }

        return tensor(values, users.Length, interactions.ItemCount);
    }

    /// <summary>Scales each row to unit length. Zero rows are unchanged.</summary>
    public static Tensor Normalised(Tensor rows) =>
        rows / (rows * rows).sum(1, keepdim: true).sqrt().clamp_min(_epsilon);

    /// <summary>Returns the values in row-major order.</summary>
    public static float[] ToArray(Tensor tensor)
    {
        using var scope = NewDisposeScope();
        return tensor.detach().contiguous().data<float>().ToArray();
    }

    /// <summary>Copies an affine layer into arrays.</summary>
    public static DenseLayer ToLayer(TorchSharp.Modules.Linear layer) =>
        new(ToArray(layer.weight!), ToArray(layer.bias!));
}
