using System.Collections.Concurrent;
using System.Security.Cryptography;
using Ecom.Algorithms.Recommendation;
using Ecom.Contracts.Models;
using Ecom.Recommendation.Lists;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;

namespace Ecom.IntegrationTests.Recommendation;

/// <summary>Serves the artefacts of models that tests fit, as the training service does.</summary>
internal sealed class ModelServer : IAsyncDisposable
{
    public static readonly DateTimeOffset PromotedAt = new(2026, 11, 20, 12, 0, 0, TimeSpan.Zero);

    private readonly WebApplication _server;

    private ModelServer(WebApplication server) => _server = server;

    /// <summary>Gets the artefacts, keyed by SHA-256.</summary>
    public ConcurrentDictionary<string, byte[]> Artefacts { get; } = [];

    public string Address => _server.Urls.First();

    public static async Task<ModelServer> StartAsync()
    {
        var server = new ModelServer(WebApplication.CreateSlimBuilder().Build());
        server._server.Urls.Add("http://127.0.0.1:0");
        server._server.MapGet("/artefacts/{sha}", (string sha) =>
            server.Artefacts.TryGetValue(sha, out var bytes) ? Results.Bytes(bytes) : Results.NotFound());
        await server._server.StartAsync();
        return server;
    }

    public ValueTask DisposeAsync() => _server.DisposeAsync();

    /// <summary>Fits a neighbours model to the baskets and returns its promotion message.</summary>
    public ModelPromoted Offer(int version, string[][] baskets, ShopMix? mix = null)
    {
        var (sha, artefact) = Fit(baskets, mix);
        Artefacts[sha] = artefact;
        return Promotion(version, sha);
    }

    /// <summary>Fits a ratings model and returns its promotion message.</summary>
    public ModelPromoted OfferRatings(int version, (int User, string Item, float Rating)[] ratings)
    {
        var ids = new IdIndex();
        var matrix = Ratings.Create(
            ratings.Max(one => one.User) + 1,
            ratings.DistinctBy(one => one.Item).Count(),
            Array.ConvertAll(ratings, one => one.User),
            Array.ConvertAll(ratings, one => ids.Add(one.Item)),
            Array.ConvertAll(ratings, one => one.Rating));
        var fitted = RatingFactorisation.Fit(
            matrix, new RatingFactorisationOptions { Factors = 4, Implicit = false });
        using var stream = new MemoryStream();
        fitted.ToModel(ids.Ids).Write(stream);
        var sha = Convert.ToHexStringLower(SHA256.HashData(stream.ToArray()));
        Artefacts[sha] = stream.ToArray();
        return Promotion(version, sha) with { Model = "ratings", Trainer = "ratings" };
    }

    public static (string Sha256, byte[] Bytes) Fit(string[][] baskets, ShopMix? mix = null)
    {
        var ids = baskets.SelectMany(basket => basket).Distinct().Order().ToArray();
        var entries = baskets.Index().SelectMany(basket => basket.Item.Select(product =>
            (User: basket.Index, Item: Array.IndexOf(ids, product)))).ToArray();
        var model = ItemNeighbours.Fit(
            Interactions.Create(
                baskets.Length, ids.Length, [.. entries.Select(e => e.User)], [.. entries.Select(e => e.Item)]),
            ids,
            new ItemNeighboursOptions { Weighting = NeighbourWeighting.Cosine });
        using var stream = new MemoryStream();
        model.Write(stream);
        mix?.Write(stream);
        return (Convert.ToHexStringLower(SHA256.HashData(stream.ToArray())), stream.ToArray());
    }

    public static ModelPromoted Promotion(int version, string sha) => new()
    {
        Model = "recommendation",
        Version = version,
        Trainer = "item-knn",
        ArtefactPath = $"/artefacts/{sha}",
        ArtefactSha256 = sha,
        PromotedBy = "test",
        PromotedAt = PromotedAt,
    };
}
