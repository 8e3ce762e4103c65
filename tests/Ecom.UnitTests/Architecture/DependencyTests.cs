using System.Text.RegularExpressions;

namespace Ecom.UnitTests.Architecture;

/// <summary>Checks which types may use the stores and the bus, and that algorithms use neither.</summary>
public sealed partial class DependencyTests
{
    private static readonly string[] _storage = ["Npgsql.", "Dapper.", "StackExchange.Redis."];
    private static readonly string[] _bus = ["MassTransit.", "RabbitMQ."];

    // I/O, hosting and the wall clock make a result depend on more than its arguments.
    private static readonly string[] _impure =
    [
        .. _storage, .. _bus, "System.Net.", "Microsoft.AspNetCore.", "Microsoft.Extensions.", "System.IO.File",
        "System.IO.Directory", "System.Console", "System.TimeProvider",
    ];

    [Fact]
    [Trait("Category", "Slow")]
    public void Algorithms_and_rules_are_pure() => Guard.Holds(Impure(TypeUses.All));

    [Fact]
    [Trait("Category", "Slow")]
    public void Only_storage_code_uses_the_stores() => Guard.Holds(StoresSeen(TypeUses.All));

    [Fact]
    [Trait("Category", "Slow")]
    public void Only_edge_code_uses_the_bus() => Guard.Holds(BusSeen(TypeUses.All));

    [Fact]
    [Trait("Category", "Slow")]
    public void An_impure_algorithm_is_caught()
    {
        string[] members =
        [
            "void M() { System.IO.File.ReadAllText(\"x\"); }",
            "async Task M() { await Task.Yield(); new System.Net.Http.HttpClient(); }",
            "object M() => new Npgsql.NpgsqlConnection(\"x\");",
            "Microsoft.Extensions.Logging.ILogger? _log;",
            "DateTimeOffset M(TimeProvider clock) => clock.GetUtcNow();",
        ];
        Assert.All(Planted("Ecom.Algorithms", "Planted", members), uses => Assert.NotEmpty(Impure(uses)));
    }

    [Fact]
    [Trait("Category", "Slow")]
    public void An_algorithm_may_read_and_write_a_stream() =>
        Assert.All(
            Planted("Ecom.Algorithms", "Planted", ["void M(System.IO.Stream stream) => stream.WriteByte(1);"]),
            uses => Assert.Empty(Impure(uses)));

    [Fact]
    [Trait("Category", "Slow")]
    public void A_store_used_outside_storage_is_caught_and_inside_it_passes()
    {
        string[] members =
        [
            "async Task M() { await Task.Yield(); await using var c = new Npgsql.NpgsqlConnection(\"x\"); }",
            "Func<object> F = () => new Npgsql.NpgsqlCommand(\"x\");",
            "Task<int> M(System.Data.IDbConnection c) => Dapper.SqlMapper.ExecuteAsync(c, \"x\");",
            "StackExchange.Redis.IDatabase? _redis;",
            "IEnumerable<StackExchange.Redis.RedisKey> M() { yield return \"x\"; }",
        ];
        Assert.All(Planted("Ecom.Fraud", "CaseEndpoints", members), uses => Assert.NotEmpty(StoresSeen(uses)));
        Assert.All(Planted("Ecom.Fraud", "CaseStore", members), uses => Assert.Empty(StoresSeen(uses)));
    }

    [Fact]
    public void Catching_a_store_exception_does_not_count_as_using_the_store() =>
        Assert.Empty(StoresSeen([new("Ecom.Fraud", "Ecom.Fraud.Cases.Planted", ["Npgsql.NpgsqlException"])]));

    [Theory]
    [InlineData("CaseMachine", true)]
    [InlineData("CaseStore", true)]
    [InlineData("CaseStore+Job", true)]
    [InlineData("CaseConsumer", false)]
    [InlineData("CaseJob+State", false)]
    [InlineData("CaseEndpoints", false)]
    public void The_bus_used_by_domain_or_storage_is_caught(string name, bool caught)
    {
        TypeUses uses = new("Ecom.Fraud", $"Ecom.Fraud.Cases.{name}", ["MassTransit.IPublishEndpoint"]);
        Assert.Equal(caught, BusSeen([uses]).Any());
    }

    private static TypeUses[][] Planted(string project, string name, string[] members)
    {
        using var planted = new PlantedAssembly(
            project, "Subject", members.Select(member => $"internal sealed class {name} {{ {member} }}"));
        var uses = TypeUses.Load(planted);
        return [.. members.Select((_, i) => uses.Where(type => planted.BelongsTo(i, type.Type)).ToArray())];
    }

    // The two exceptions find and load libtorch, and compute nothing.
    private static IEnumerable<string> Impure(IEnumerable<TypeUses> types) =>
        Seen(
            types.Where(type => type.Project != "Ecom.Algorithms.Trees"
                && (type.Project is "Ecom.Rules" or "Ecom.Ledger" || type.Type.Split('.').Contains("Algorithms"))),
            _impure,
            "arrays and streams in, values out: input, output and clock belong to the caller.");

    private static IEnumerable<string> StoresSeen(IEnumerable<TypeUses> types) =>
        Seen(
            types.Where(type => !IsExempt(type) && !StorageType().IsMatch(type.Type)).Select(WithoutExceptions),
            _storage,
            "move the access to a Store, Reader, Writer, Query, Row, Cache or Check.");

    // Catching a store's exception does not count as using the store.
    private static TypeUses WithoutExceptions(TypeUses type) =>
        type with { Uses = [.. type.Uses.Where(use => !use.EndsWith("Exception", StringComparison.Ordinal))] };

    private static IEnumerable<string> BusSeen(IEnumerable<TypeUses> types) =>
        Seen(
            types.Where(type => !IsExempt(type) && !BusType().IsMatch(type.Type)),
            _bus,
            "only a Consumer, a Projection, a Job or Endpoints may use the bus.");

    // The defaults and each Composition register the clients. The command line and the lab access servers directly.
    private static bool IsExempt(TypeUses type) =>
        type.Project is "Ecom.Cli" or "ecom-cli" or "Ecom.Lab"
        || type.Project is "Ecom.Storage" or "Ecom.Messaging" or "Ecom.OnlineState" or "Ecom.Webhooks"
        || Composition().IsMatch(type.Type);

    private static IEnumerable<string> Seen(IEnumerable<TypeUses> types, string[] packages, string advice) =>
        from type in types
        from use in type.Uses
        where packages.Any(package => use.StartsWith(package, StringComparison.Ordinal))
        select $"{type.Type} uses {use}: {advice}";

    // A nested type counts as its outermost type.
    [GeneratedRegex(
        @"^[\w.]+(Store|Reader|Writer|Query|Row|Cache|Check)(`\d)?(\+|$)|^Ecom\.(Features\.Online|\w+\.Migrations)\.")]
    private static partial Regex StorageType();

    [GeneratedRegex(@"^[\w.]+(Consumer|Projection|Job|Endpoints)(`\d)?(\+|$)")]
    private static partial Regex BusType();

    [GeneratedRegex(@"^Ecom\.\w+\.Composition(\+|$)")]
    private static partial Regex Composition();
}
