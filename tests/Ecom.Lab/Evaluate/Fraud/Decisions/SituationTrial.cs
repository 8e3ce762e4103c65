using System.Text.Json;
using Ecom.Simulator.Situations;

namespace Ecom.Lab.Evaluate.Fraud.Decisions;

/// <summary>All situations of a shop as lines for the fraud service, and its answers as figures.</summary>
/// <param name="seed">Makes people, amounts and times.</param>
/// <param name="variations">Of each situation.</param>
internal sealed class SituationTrial(int seed, int variations)
{
    private readonly (Situation Situation, IReadOnlyList<StagedPayment>[] Variations)[] _played =
    [
        .. Situation.All.Select(situation => (
            situation,
            Enumerable.Range(0, variations).Select(variation => situation.Play(seed, variation)).ToArray())),
    ];

    /// <summary>
    /// Messages as ingestion's log has them; an empty line after what the shop sold before, and after each variation.
    /// </summary>
    public IEnumerable<string> Lines() =>
        _played.SelectMany(one => one.Variations).Prepend(Situation.ShopBefore(seed))
            .SelectMany(payments => SituationMessages.Of(payments).Select(LineOf).Append(string.Empty));

    /// <summary>A row a situation.</summary>
    /// <param name="answers">A line for each judged payment.</param>
    public IReadOnlyList<SituationFigures> Read(IEnumerable<string> answers)
    {
        var decisions = answers.Select(answer => JsonElement.Parse(answer)).ToDictionary(
            decided => decided.GetProperty("paymentId").GetString()!,
            decided => decided.GetProperty("decision").GetString()!);
        return [.. _played.Select(one => SituationFigures.Of(one.Situation, one.Variations, decisions))];
    }

    private static string LineOf(object message) => JsonSerializer.Serialize(
        new { messageId = Guid.NewGuid(), type = message.GetType().FullName, body = message },
        JsonSerializerOptions.Web);
}
