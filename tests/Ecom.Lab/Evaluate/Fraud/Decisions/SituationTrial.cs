using System.Text.Json;
using Ecom.Simulator.Situations;

namespace Ecom.Lab.Evaluate.Fraud.Decisions;

/// <summary>Generates the fraud service's input for all situations and aggregates its decisions.</summary>
/// <param name="seed">The seed for people, amounts and times.</param>
/// <param name="variations">The number of variations of each situation.</param>
internal sealed class SituationTrial(int seed, int variations)
{
    private readonly (Situation Situation, IReadOnlyList<StagedPayment>[] Variations)[] _played =
    [
        .. Situation.All.Select(situation => (
            situation,
            Enumerable.Range(0, variations).Select(variation => situation.Play(seed, variation)).ToArray())),
    ];

    /// <summary>
    /// Returns the messages in the format of ingestion's log, with an empty line after the shop's history and after
    /// each variation.
    /// </summary>
    public IEnumerable<string> Lines() =>
        _played.SelectMany(one => one.Variations).Prepend(Situation.CreateHistory(seed))
            .SelectMany(payments => SituationMessages.Create(payments).Select(ToLine).Append(string.Empty));

    /// <summary>Returns one row per situation.</summary>
    /// <param name="lines">One output line per evaluated payment.</param>
    public IReadOnlyList<SituationFigures> Read(IEnumerable<string> lines)
    {
        var decisions = lines.Select(line => JsonElement.Parse(line)).ToDictionary(
            decided => decided.GetProperty("paymentId").GetString()!,
            decided => decided.GetProperty("decision").GetString()!);
        return [.. _played.Select(one => SituationFigures.Create(one.Situation, one.Variations, decisions))];
    }

    private static string ToLine(object message) => JsonSerializer.Serialize(
        new { messageId = Guid.NewGuid(), type = message.GetType().FullName, body = message },
        JsonSerializerOptions.Web);
}
