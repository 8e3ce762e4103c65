using Ecom.Cli.Infrastructure;

namespace Ecom.UnitTests.Cli;

public sealed class ServerChoiceTests : IDisposable
{
    private const string Database = "Host=db.shop;Port=5433;Username=admin;Password=not-to-be-kept";

    private readonly string _folder = Directory.CreateTempSubdirectory("ecom-").FullName;

    [Fact]
    public void The_same_servers_are_accepted_with_another_password()
    {
        Choose(Database, "cache:6379,password=not-to-be-kept").Save();

        Choose(Database.Replace("admin", "other", StringComparison.Ordinal), "cache:6379,password=new").Check();

        Assert.DoesNotContain(
            Directory.GetFiles(_folder, "*", SearchOption.AllDirectories).Select(File.ReadAllText),
            text => text.Contains("not-to-be-kept", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData(
        null, "cache:6379", false, "postgres: db.shop:5433 (ECOM_POSTGRES); asked for now: a server of its own")]
    [InlineData("Host=other", "cache:6379", false, "asked for now: other:5432 (ECOM_POSTGRES)")]
    [InlineData(Database + ";Database=staging", "cache:6379", false, "now: db.shop:5433/staging (ECOM_POSTGRES)")]
    [InlineData(Database, "cache:6379,defaultDatabase=2", false, "redis: cache:6379/0 (ECOM_REDIS)")]
    [InlineData(Database, "cache:6379", true, "rabbitmq: a server of its own; asked for now: a container (--docker)")]
    public void Other_servers_are_rejected_and_both_are_named(string? postgres, string redis, bool docker, string named)
    {
        Choose(Database, "cache:6379").Save();

        var rejected = Assert.Throws<SetupException>(() => Choose(postgres, redis, docker).Check());

        Assert.Contains(named, rejected.Message, StringComparison.Ordinal);
        Assert.Contains("--change-servers", rejected.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void A_new_or_purged_instance_accepts_any_servers()
    {
        Choose(null, null).Check();
        Choose(Database, null).Save();
        new InstanceDirectory(_folder).Purge();

        Choose(null, null, docker: true).Check();
    }

    [Fact]
    public void External_servers_are_identified_by_address_and_manage_their_own_logs()
    {
        Choose(Database, "cache:6379,other:6380").Save();
        var instance = new InstanceDirectory(_folder);

        var given = ServerChoice.Given(instance);

        Assert.Equal(["postgres", "redis"], given.Keys.Order());
        Assert.Equal(("db.shop", 5433), (given["postgres"].Host, given["postgres"].Port));
        Assert.Equal(("cache", 6379), (given["redis"].Host, given["redis"].Port));
        Assert.Equal("db.shop:5433 (ECOM_POSTGRES)", ServerChoice.Elsewhere(instance, "postgres"));
        Assert.Null(ServerChoice.Elsewhere(instance, "rabbitmq"));
    }

    [Theory]
    [InlineData("Host=a,b", "cache", "amqp://u:p@broker/v", "a:5432 broker:5672 cache:6379")]
    [InlineData("Host=a:7,b:8", "cache,ssl=true", "amqps://u:p@broker/v", "a:7 broker:5671 cache:6380")]
    [InlineData("Host=/run/postgresql", "[::1]:9", "amqp://u:p@broker:8/v", "/run/postgresql:5432 broker:8 ::1:9")]
    public void Addresses_are_recognised_in_any_notation(string postgres, string redis, string broker, string all)
    {
        var instance = new InstanceDirectory(_folder);
        var given = new GivenAddresses { Postgres = postgres, Redis = redis, RabbitMq = broker };

        new ServerChoice(instance, given, docker: false).Save();

        Assert.Equal(all, string.Join(' ', ServerChoice.Given(instance).Values.Select(at => $"{at.Host}:{at.Port}")));
    }

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    private ServerChoice Choose(string? postgres, string? redis, bool docker = false) =>
        new(new InstanceDirectory(_folder), new GivenAddresses { Postgres = postgres, Redis = redis }, docker);
}
