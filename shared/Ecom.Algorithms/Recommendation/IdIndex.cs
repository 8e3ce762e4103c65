namespace Ecom.Algorithms.Recommendation;

/// <summary>Maps string ids to dense indexes and back.</summary>
/// <remarks>Indexes are given in the order of first appearance, from 0. Ids are compared ordinally.</remarks>
public sealed class IdIndex
{
    private readonly Dictionary<string, int> _indexes = new(StringComparer.Ordinal);
    private readonly List<string> _ids = [];

    /// <summary>Every id; its position is its index.</summary>
    public IReadOnlyList<string> Ids => _ids;

    /// <summary>The number of ids.</summary>
    public int Count => _ids.Count;

    /// <summary>The index of <paramref name="id"/>, which is added when it is new.</summary>
    public int Add(string id)
    {
        if (!_indexes.TryGetValue(id, out var index))
        {
            index = _ids.Count;
            _indexes.Add(id, index);
            _ids.Add(id);
        }

        return index;
    }

    /// <summary>The index of <paramref name="id"/>, or -1 when it is unknown.</summary>
    public int Find(string id) => _indexes.TryGetValue(id, out var index) ? index : -1;
}
