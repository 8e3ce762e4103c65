using Ecom.Cli.Infrastructure;

namespace Ecom.UnitTests.Cli;

public sealed class GivenAddressesTests
{
    [Fact]
    public void Only_servers_without_an_address_are_started()
    {
        var given = Read(("ECOM_REDIS", "cache:6379"), ("ECOM_RABBITMQ", "amqp://shop:secret@broker:5672/ecom"));

        Assert.Equal([PostgresServer.Name], given.Absent);
    }

    [Fact]
    public void An_empty_variable_counts_as_unset() => Assert.Equal(3, Read(("ECOM_POSTGRES", "")).Absent.Count);

    [Theory]
    [InlineData("ECOM_POSTGRES", "postgres://admin:secret@database:5432")]
    [InlineData("ECOM_RABBITMQ", "broker:5672")]
    [InlineData("ECOM_RABBITMQ", "http://broker:15672")]
    [InlineData("ECOM_RABBITMQ", "amqp://shop:secret@a,b/ecom")]
    [InlineData("ECOM_RABBITMQ", "amqps://shop:secret@a/ecom,amqp://shop:secret@b/ecom")]
    [InlineData("ECOM_RABBITMQ", "amqp://shop:secret@a/ecom,amqp://shop:secret@b/other")]
    [InlineData("ECOM_POSTGRES", "Host=a;Password=my;secret=1")]
    [InlineData("ECOM_REDIS", "rediss://:secret@cache:6380")]
    [InlineData("ECOM_REDIS", "cache,password=my,secret=1")]
    public void A_malformed_value_is_rejected_with_the_expected_format(string name, string value)
    {
        var failure = Assert.Throws<SetupException>(() => Read((name, value)));

        Assert.StartsWith($"{name} must have the form", failure.Message, StringComparison.Ordinal);
        Assert.DoesNotContain("secret", failure.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("amqp://shop:a,b@one/ecom", "amqp://shop:a,b@one/ecom")]
    [InlineData("amqp://shop:a,b@one/v, amqp://shop:a,b@two:1/v", "amqp://shop:a,b@one/v,amqp://shop:a,b@two:1/v")]
    public void A_comma_separates_brokers_only_before_a_scheme(string value, string expected) =>
        Assert.Equal(expected, Read(("ECOM_RABBITMQ", value)).RabbitMq);

    [Theory]
    [InlineData("Host=a", "Host=a")]
    [InlineData("Host=a,b", "Host=a,b;Target Session Attributes=primary")]
    [InlineData("Host=a,b;Target Session Attributes=any", "Host=a,b;Target Session Attributes=any")]
    public void Several_hosts_select_the_primary_by_default(string value, string expected) =>
        Assert.Equal(expected, Read(("ECOM_POSTGRES", value)).Postgres);

    private static GivenAddresses Read(params (string Name, string Value)[] variables) =>
        GivenAddresses.FromEnvironment(name => variables.FirstOrDefault(variable => variable.Name == name).Value);
}
