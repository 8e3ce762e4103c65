using System.Net;
using System.Net.Sockets;
using Ecom.Storage.Redis;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using StackExchange.Redis;

namespace Ecom.UnitTests.Storage;

[Trait("Category", "Slow")]
public sealed class RedisCheckTests
{
    [Fact]
    public async Task The_check_does_not_wait_for_a_connection()
    {
        using var closed = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        closed.Bind(new IPEndPoint(IPAddress.Loopback, 0));
        await using var redis = await ConnectionMultiplexer.ConnectAsync(
            $"{closed.LocalEndPoint},abortConnect=false,connectTimeout=100,syncTimeout=600000,asyncTimeout=600000");

        var result = await new RedisCheck(redis, false).CheckHealthAsync(new()).WaitAsync(TimeSpan.FromMinutes(1));

        Assert.Equal(HealthStatus.Unhealthy, result.Status);
    }
}
