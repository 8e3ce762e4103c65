using System.Collections.Concurrent;
using System.Security.Cryptography;
using System.Text.Json;
using Ecom.Algorithms.Segmentation;
using Ecom.Contracts.Models;
using Ecom.Contracts.Orders;
using Ecom.Contracts.Profiles;
using Ecom.IntegrationTests.Lending;
using Ecom.Testing;
using Ecom.Testing.Infrastructure;
using MassTransit;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Npgsql;
using Xunit;

namespace Ecom.IntegrationTests.Profiling;

/// <summary>Runs profiling in process on its own servers, with a stand-in for training and a bus listener.</summary>
public abstract class ProfilingFixture(Backends backends) : IClassFixture<Backends>, IAsyncLifetime
{
    private readonly ConcurrentDictionary<string, byte[]> _artefacts = [];
    private readonly ConsumedMessages _messages = new();
    private readonly Sentinel _sentinel = new();
    private readonly string _storage = Directory.CreateTempSubdirectory("ecom-profiling-").FullName;
    private WebApplication? _training;
    private LentHost _host = null!;
    private ConnectHandle _observer = null!;
    private IBusControl? _listener;

    protected static DateTimeOffset Now { get; } = new(2026, 11, 20, 12, 0, 0, TimeSpan.Zero);

    protected ServiceHost Service => _host.Service;

    protected string Database => _host.Settings["ConnectionStrings:Postgres"]!;

    protected string Redis => _host.Settings["ConnectionStrings:Redis"]!;

    /// <summary>The service's clock.</summary>
    protected virtual TimeProvider Clock => TimeProvider.System;

    /// <summary>Gets the audience entries and exits, in order of arrival.</summary>
    protected ConcurrentQueue<object> Moves { get; } = [];

    /// <summary>Gets the profile and segment messages that profiling published, in order of arrival.</summary>
    protected ConcurrentQueue<object> Published { get; } = [];

    /// <summary>Segments that profiling assigned without a live change.</summary>
    protected ConcurrentQueue<SegmentsAssigned> Assigned { get; } = [];

    public async Task InitializeAsync()
    {
        _training = WebApplication.CreateSlimBuilder().Build();
        _training.Urls.Add("http://127.0.0.1:0");
        _training.MapGet("/artefacts/{sha}", (string sha) =>
            _artefacts.TryGetValue(sha, out var artefact) ? Results.Bytes(artefact) : Results.NotFound());
        var hasIngestion = MapIngestion(_training);
        await _training.StartAsync();

        var settings = new Dictionary<string, string?>
        {
            ["ConnectionStrings:Postgres"] = await CreateDatabaseAsync(backends),
            ["ConnectionStrings:Redis"] = await StartRedisAsync(backends),
            ["Services:Training"] = _training.Urls.First(),
            ["Services:Recommendation"] = await StartRecommendationAsync(),
            ["Services:Ingestion"] = hasIngestion ? _training.Urls.First() : null,
            ["Storage:Path"] = _storage,
            ["Profiling:AgingInterval"] = "00:00:01",
            ["Profiling:BacklogSettleTime"] = "00:00:00",
            ["Profiling:MinimumBaskets"] = "2",
            ["Profiling:Webhooks:AllowLoopback"] = "true",
            ["Profiling:MinimumConfidence"] = "0.5",
        };
        await ConfigureAsync(backends, settings);
        _host = await LentHost.BorrowAsync(
            "profiling", Clock, settings.Where(one => !string.IsNullOrEmpty(one.Value)).ToDictionary());
        _observer = Observe(Service);
        _listener = Bus.Factory.CreateUsingRabbitMq(bus =>
        {
            bus.Host(new Uri(_host.Settings["ConnectionStrings:RabbitMq"]!));
            bus.ReceiveEndpoint($"ear-{Guid.NewGuid():N}", queue =>
            {
                (queue.Durable, queue.AutoDelete) = (false, true);
                _sentinel.AddTo(queue);
                queue.Handler<CustomerProfileChanged>(context => Record(context.Message));
                queue.Handler<CustomerEnteredSegment>(context => Record(context.Message));
                queue.Handler<CustomerLeftSegment>(context => Record(context.Message));
                queue.Handler<CustomerEnteredAudience>(context => RecordMove(context.Message));
                queue.Handler<CustomerLeftAudience>(context => RecordMove(context.Message));
                queue.Handler<SegmentsAssigned>(context =>
                {
                    Assigned.Enqueue(context.Message);
                    return Task.CompletedTask;
                });
            });
        });
        await _listener.StartAsync();
    }

    public virtual async Task DisposeAsync()
    {
        await _listener!.StopAsync();
        _observer.Disconnect();
        await _host.ReturnAsync();
        await _training!.DisposeAsync();
        Directory.Delete(_storage, recursive: true);
    }

    /// <summary>Changes the settings before the service starts.</summary>
    protected virtual Task ConfigureAsync(Backends backends, Dictionary<string, string?> settings) =>
        Task.CompletedTask;

    /// <summary>Connection string of a database of the test's own; by default there is none.</summary>
    protected virtual Task<string> CreateDatabaseAsync(Backends backends) => Task.FromResult("");

    /// <summary>Adds ingestion's routes to the stand-in server, and returns whether there are any.</summary>
    protected virtual bool MapIngestion(WebApplication server) => false;

    /// <summary>Connection string of a Redis of the test's own; by default there is none.</summary>
    protected virtual Task<string> StartRedisAsync(Backends backends) => Task.FromResult("");

    /// <summary>Address of the recommendation service; by default there is none.</summary>
    protected virtual Task<string> StartRecommendationAsync() => Task.FromResult(AbsentService.Address);

    protected async Task<ServiceHost> StartServiceAsync()
    {
        var service = await _host.StartReplicaAsync();
        Observe(service);
        return service;
    }

    /// <summary>Stops the service, runs an action and starts the service again.</summary>
    protected async Task RestartServiceAsync(Action meanwhile)
    {
        await _host.RestartAsync(meanwhile);
        Observe(Service);
    }

    protected Task PublishAsync<T>(T message)
        where T : class
    {
        var id = message is OrderPlaced order ? order.EventId : Guid.NewGuid();
        return PublishAsync(message, id);
    }

    protected async Task PublishAsync<T>(T message, Guid id)
        where T : class
    {
        _messages.Expect(id);
        await Service.Services.GetRequiredService<IBus>()
            .Publish((object)message, (PublishContext context) => context.MessageId = id);
    }

    /// <summary>Waits until all published messages are consumed.</summary>
    protected Task ConsumedAsync() => _messages.WaitAsync();

    /// <summary>Waits until the service is quiet.</summary>
    protected async Task SettleAsync()
    {
        await ConsumedAsync();

        // Imported customers wait for the end of their import.
        await Eventually.BeTrueAsync(async () => await CountAsync("changed_customers") == 0);
        await _host.SettleAsync();
    }

    /// <summary>
    /// Waits until the service has finished all pending work and the resulting messages have arrived.
    /// </summary>
    protected async Task DrainAsync()
    {
        await SettleAsync();
        await _sentinel.WaitAsync(Service);
    }

    /// <summary>Waits until the audiences have followed the clock, which they delay after a jump.</summary>
    protected async Task CatchUpAsync()
    {
        var time = Clock.GetUtcNow().AddSeconds(-10);
        await Eventually.BeTrueAsync(
            async () => await CountAsync($"audience_clock where advanced_to >= '{time:O}'") == 1);
        await DrainAsync();
    }

    /// <summary>Promotes a segmentation with one segment around each of the given spendings, in minor units.</summary>
    protected Task<ModelPromoted> PromoteAsync(int version, params (string Name, double Spent)[] segments) =>
        PromoteAsync(version, newDays: null, segments);

    /// <summary>Promotes such a segmentation, with the number of days for which customers count as new.</summary>
    protected async Task<ModelPromoted> PromoteAsync(
        int version, int? newDays, params (string Name, double Spent)[] segments)
    {
        var model = new SegmentModel
        {
            Scaling = new RfmScaling([0, 0, 0], [1_000, 1_000, 1]),
            Segments = [.. segments.Select(one => new Segment(one.Name, [0, 0, Math.Log(1 + one.Spent)], 1))],
            Choices = [],
            NewDays = newDays,
        };
        using var stream = new MemoryStream();
        model.Write(stream);
        var promoted = Promotion(version, Convert.ToHexStringLower(SHA256.HashData(stream.ToArray())));
        _artefacts[promoted.ArtefactSha256] = stream.ToArray();
        await PublishAsync(promoted);
        return promoted;
    }

    /// <summary>Promotes a model other than the segmentation.</summary>
    protected Task PromoteAsync(string model, int version, byte[] artefact)
    {
        var promoted = Promotion(version, Convert.ToHexStringLower(SHA256.HashData(artefact))) with { Model = model };
        _artefacts[promoted.ArtefactSha256] = artefact;
        return PublishAsync(promoted);
    }

    /// <summary>Promotes a version whose artefact cannot be loaded.</summary>
    protected Task PromoteDamagedAsync(int version)
    {
        var promoted = Promotion(version, Convert.ToHexStringLower(SHA256.HashData("expected"u8)));
        _artefacts[promoted.ArtefactSha256] = [1, 2, 3];
        return PublishAsync(promoted);
    }

    /// <summary>Waits until the service is quiet, and asserts that a profile meets a condition.</summary>
    protected async Task<Profile> ReadProfileAsync(string customer, Func<Profile, bool> fits)
    {
        await SettleAsync();
        var profile = await WaitForProfileAsync(customer, _ => true);
        Assert.True(fits(profile), $"{profile}");
        return profile;
    }

    /// <summary>Polls a profile, for work that waits for the clock, an import or a server.</summary>
    protected Task<Profile> WaitForProfileAsync(
        string customer, Func<Profile, bool> fits, ServiceHost? replica = null) =>
        Eventually.ReadAsync(
            async () =>
            {
                var client = (replica ?? Service).CreateClient("read");
                using var response = await client.GetAsync($"/v1/customers/{customer}/profile");
                return response.IsSuccessStatusCode
                    ? (await response.Content.ReadFromJsonAsync<Profile>(JsonSerializerOptions.Web))!
                    : Profile.None;
            },
            fits);

    /// <summary>Counts rows of the service's tables: <c>orders where …</c>.</summary>
    protected async Task<long> CountAsync(string rows)
    {
        await using var command = Service.Services.GetRequiredService<NpgsqlDataSource>()
            .CreateCommand($"select count(*) from {rows}");
        return (long)(await command.ExecuteScalarAsync())!;
    }

    private static ModelPromoted Promotion(int version, string sha) => new()
    {
        Model = "segments",
        Version = version,
        Trainer = "segments",
        ArtefactPath = $"/artefacts/{sha}",
        ArtefactSha256 = sha,
        PromotedBy = "test",
        PromotedAt = Now.AddMinutes(version),
    };

    private ConnectHandle Observe(ServiceHost service) =>
        service.Services.GetRequiredService<IBus>().ConnectConsumeObserver(_messages);

    private Task RecordMove(object message)
    {
        Moves.Enqueue(message);
        return Task.CompletedTask;
    }

    private Task Record(object message)
    {
        Published.Enqueue(message);
        return Task.CompletedTask;
    }

    protected sealed record Profile(
        string CustomerId,
        string? Country,
        string? Segment,
        int? SegmentVersion,
        int Orders,
        long Spent,
        long Refunded,
        int? RecencyDays,
        long Views,
        long Carts,
        DateTimeOffset? LastSeenAt = null)
    {
        public static Profile None { get; } = new("", null, null, null, -1, -1, -1, null, -1, -1);
    }
}
