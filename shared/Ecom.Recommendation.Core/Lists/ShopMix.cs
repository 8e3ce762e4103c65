using System.Text;
using System.Text.Json;
using Ecom.Algorithms.Recommendation;

namespace Ecom.Recommendation.Lists;

/// <summary>What a model brings for the default placements: plain counts of pairs, and the shop's weights.</summary>
/// <remarks>It follows the model in its artefact.</remarks>
/// <param name="NextViews">The products that were viewed right after each product, by the model's positions.</param>
/// <param name="CoPurchases">The products that were ordered with each product, by the model's positions.</param>
internal sealed record ShopMix(PairCounts NextViews, PairCounts CoPurchases)
{
    private const byte Version = 1;

    /// <summary>The weights that did better than the defaults in the shop's replay.</summary>
    public IReadOnlyList<LearntMix> Learnt { get; init; } = [];

    public MixWeights GetWeights(MixSituation situation)
    {
        for (var at = 0; at < Learnt.Count; at++)
        {
            if (Learnt[at].Situation == situation)
            {
                return Learnt[at].Weights;
            }
        }

        return MixWeights.Default;
    }

    /// <summary>Reads what follows a model, and returns null if nothing does.</summary>
    /// <exception cref="InvalidDataException">It is damaged.</exception>
    public static ShopMix? Read(Stream stream, int productCount)
    {
        if (stream.ReadByte() != Version)
        {
            return null;
        }

        using var reader = new BinaryReader(stream, Encoding.UTF8, leaveOpen: true);
        try
        {
            return new(PairCounts.Read(reader, productCount), PairCounts.Read(reader, productCount))
            {
                Learnt = JsonSerializer.Deserialize<LearntMix[]>(reader.ReadString()) ?? [],
            };
        }
        catch (Exception error) when (error is EndOfStreamException or JsonException)
        {
            throw new InvalidDataException("The mix that follows the model is damaged.", error);
        }
    }

    public void Write(Stream stream)
    {
        using var writer = new BinaryWriter(stream, Encoding.UTF8, leaveOpen: true);
        writer.Write(Version);
        NextViews.Write(writer);
        CoPurchases.Write(writer);
        writer.Write(JsonSerializer.Serialize(Learnt));
    }
}

/// <summary>A placement, for visitors who are looking at products or for those who have just arrived.</summary>
internal readonly record struct MixSituation(string Placement, bool IsBrowsing);

internal sealed record LearntMix(MixSituation Situation, MixWeights Weights)
{
    public string Describe() =>
        $"{Situation.Placement} has its own mix for visitors who {(Situation.IsBrowsing ? "browse" : "arrive")}: "
        + FormattableString.Invariant($"popular {Weights.Popular}, next views {Weights.NextViews}, ")
        + FormattableString.Invariant($"co-purchases {Weights.CoPurchases}, repeats {Weights.Repeats}, ")
        + FormattableString.Invariant($"recently viewed {Weights.Viewed}");
}

/// <summary>How much each plain list counts in a mix, where the best product of the first source counts 1.</summary>
internal sealed record MixWeights
{
    /// <summary>The weights that did best on the validation periods of three real shops.</summary>
    public static MixWeights Default { get; } = new();

    public float Popular { get; init; } = 0.3f;

    public float NextViews { get; init; }

    public float CoPurchases { get; init; }

    /// <summary>The factor of likely repeat purchases.</summary>
    public float Repeats { get; init; } = 1;

    /// <summary>The weight of the product that the visitor viewed last.</summary>
    public float Viewed { get; init; } = 0.7f;
}
