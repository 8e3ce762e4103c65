using System.Numerics.Tensors;
using System.Text;

namespace Ecom.Algorithms.Recommendation;

/// <summary>
/// The item parameters learned by <see cref="RatingFactorisation"/>, which predict ratings for known and new users.
/// </summary>
/// <remarks>
/// <para>
/// No user data is stored. Each prediction fits the user's bias and vector by gradient descent with the items fixed.
/// O(epochs · ratings of the user · factors).
/// </para>
/// <para>
/// Immutable and thread-safe.
/// </para>
/// </remarks>
public sealed class RatingModel
{
    private const uint Magic = 0x54524345; // "ECRT"
    private const int Version = 1;

    private readonly string[] _itemIds;
    private readonly Dictionary<string, int> _indexes;
    private readonly RatingScale _scale;
    private readonly RatingFactorisationOptions _options;
    private readonly float[] _itemBias;
    private readonly float[] _items;

    /// <param name="itemIds">Id of each item.</param>
    /// <param name="scale">The scale of the training ratings.</param>
    /// <param name="options">The options, with the number of epochs that were run.</param>
    /// <param name="itemBias">One bias per item.</param>
    /// <param name="items">One vector per item.</param>
    internal RatingModel(
        string[] itemIds, RatingScale scale, RatingFactorisationOptions options, float[] itemBias, float[] items)
    {
        _itemIds = itemIds;
        _indexes = itemIds.Index().ToDictionary(entry => entry.Item, entry => entry.Index, StringComparer.Ordinal);
        (_scale, _options, _itemBias, _items) = (scale, options, itemBias, items);
    }

    /// <summary>Returns whether the item was in the training data.</summary>
    public bool Contains(string item) => _indexes.ContainsKey(item);

    /// <summary>The expected rating, within the range of the ratings learnt from.</summary>
    /// <param name="ratings">The user's ratings, oldest first. Unknown items are ignored.</param>
    /// <param name="item">The item. For an unknown one, only the user's bias is used.</param>
    public float Predict(IEnumerable<(string Item, float Rating)> ratings, string item)
    {
        var known = ratings
            .Where(one => _indexes.ContainsKey(one.Item))
            .Select(one => (Item: _indexes[one.Item], Target: _scale.Apply(one.Rating)))
            .ToArray();
        var (bias, own) = (0f, new float[_options.Factors]);
        for (var epoch = 0; epoch < _options.Epochs; epoch++)
        {
            var rate = _options.LearningRateAt(epoch);
            foreach (var (rated, target) in known)
            {
                var error = target - Score(rated, bias, own);
                bias += rate * (error - (_options.BiasRegularisation * bias));
                TensorPrimitives.Multiply(own, 1 - (rate * _options.Regularisation), own);
                TensorPrimitives.MultiplyAdd(Vector(rated), rate * error, own, own);
            }
        }

        return _scale.Restore(_indexes.TryGetValue(item, out var wanted) ? Score(wanted, bias, own) : bias);
    }

    /// <summary>Writes the model; <see cref="Read"/> restores it.</summary>
    public void Write(Stream stream)
    {
        using var writer = new BinaryWriter(stream, Encoding.UTF8, leaveOpen: true);
        writer.Write(Magic);
        writer.Write(Version);
        writer.Write(_options.Factors);
        writer.Write(_options.Epochs);
        float[] numbers =
        [
            _options.LearningRate, _options.Decay, _options.Regularisation, _options.BiasRegularisation,
            _scale.Mean, _scale.Deviation, _scale.Min, _scale.Max,
        ];
        RecommenderFormat.WriteArray<float>(writer, numbers);
        RecommenderFormat.WriteIds(writer, _itemIds);
        RecommenderFormat.WriteArray<float>(writer, _itemBias);
        RecommenderFormat.WriteArray<float>(writer, _items);
    }

    /// <summary>Restores what <see cref="Write"/> wrote.</summary>
    /// <exception cref="InvalidDataException">The data has a different format or version, or is truncated.</exception>
    public static RatingModel Read(Stream stream)
    {
        using var reader = new BinaryReader(stream, Encoding.UTF8, leaveOpen: true);
        try
        {
            if (reader.ReadUInt32() != Magic || reader.ReadInt32() != Version)
            {
                throw new InvalidDataException($"Not a model of ratings of version {Version}.");
            }

            var (factors, epochs) = (reader.ReadInt32(), reader.ReadInt32());
            var numbers = RecommenderFormat.ReadArray<float>(reader, 8);
            var options = new RatingFactorisationOptions
            {
                Factors = factors,
                Epochs = epochs,
                LearningRate = numbers[0],
                Decay = numbers[1],
                Regularisation = numbers[2],
                BiasRegularisation = numbers[3],
                Implicit = false,
            };
            var ids = RecommenderFormat.ReadIds(reader);
            return new RatingModel(
                ids,
                new RatingScale(numbers[4], numbers[5], numbers[6], numbers[7]),
                options,
                RecommenderFormat.ReadArray<float>(reader, ids.Length),
                RecommenderFormat.ReadArray<float>(reader, (long)ids.Length * factors));
        }
        catch (EndOfStreamException error)
        {
            throw new InvalidDataException("The model of ratings is cut short.", error);
        }
    }

    private float Score(int item, float bias, float[] own) =>
        bias + _itemBias[item] + TensorPrimitives.Dot<float>(own, Vector(item));

    private ReadOnlySpan<float> Vector(int item) => _items.AsSpan(item * _options.Factors, _options.Factors);
}
