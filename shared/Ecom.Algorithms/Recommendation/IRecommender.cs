namespace Ecom.Algorithms.Recommendation;

/// <summary>A trained model that scores items for any visitor with a history, known or anonymous.</summary>
/// <remarks>
/// Immutable and thread-safe. Items are indexes into <see cref="ItemIds"/>. Items with a score of 0 or less are not
/// recommended. Lists are built by <see cref="RecommenderExtensions"/>.
/// </remarks>
public interface IRecommender
{
    /// <summary>Name of the method, for example <c>als</c>; it is written into the artefact.</summary>
    string Kind { get; }

    /// <summary>The ids of the items that the model knows; their positions are the item indexes.</summary>
    IReadOnlyList<string> ItemIds { get; }

    /// <summary>Whether the model weighs a history by position, so that a blend must not decay it as well.</summary>
    bool UsesOrder => false;

    /// <summary>Scores every item for a history.</summary>
    /// <param name="history">Items, each in [0, items). Empty gives zeros from a personal model.</param>
    /// <param name="scores">Receives one score per item.</param>
    /// <exception cref="ArgumentOutOfRangeException">The history holds an unknown item.</exception>
    void Score(History history, Span<float> scores);

    /// <summary>
    /// Scores every item for several users. Results are equal up to rounding, and much faster for embedding models.
    /// </summary>
    /// <param name="histories">The users' histories.</param>
    /// <param name="users">The users to score.</param>
    /// <param name="scores">Receives one row of scores per user.</param>
    void ScoreMany(HistorySet histories, ReadOnlySpan<int> users, Span<float> scores)
    {
        var items = ItemIds.Count;
        for (var at = 0; at < users.Length; at++)
        {
            Score(histories.Get(users[at]), scores.Slice(at * items, items));
        }
    }

    /// <summary>Returns the top items by <see cref="Score"/>. Models may override this with a faster search.</summary>
    /// <param name="history">Items, each in [0, items).</param>
    /// <param name="count">Maximum number, at least 0; fewer when fewer have a score above 0.</param>
    /// <param name="exclude">The items to exclude. The history is not excluded automatically.</param>
    /// <returns>Best first, equal scores by ascending item.</returns>
    ScoredItem[] Best(History history, int count, ReadOnlySpan<int> exclude) =>
        TopItems.ScoreAndSelect(this, history, count, exclude);

    /// <summary>Computes each history item's contribution to the scores of some items.</summary>
    /// <param name="history">Items, each in [0, items).</param>
    /// <param name="items">The items that are to be explained, each once.</param>
    /// <param name="contributions">
    /// Receives one row per item, with one value per history item. A linear model's row adds up to the score.
    /// </param>
    void Contributions(History history, ReadOnlySpan<int> items, Span<float> contributions);

    /// <summary>How similar every item is to one.</summary>
    /// <param name="item">The item, in [0, items).</param>
    /// <param name="scores">Receives one similarity per item; 0 or less means not similar.</param>
    void Similar(int item, Span<float> scores);

    /// <summary>Writes what <see cref="RecommenderFormat"/> needs besides kind and ids to restore the model.</summary>
    void WriteBody(BinaryWriter writer);
}
