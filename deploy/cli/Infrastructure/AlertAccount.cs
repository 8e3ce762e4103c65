using System.Net;
using System.Net.Http.Headers;
using System.Text;
using RabbitMQ.Client.Exceptions;

namespace Ecom.Cli.Infrastructure;

/// <summary>The RabbitMQ user of the fraud team's consumer, which can only read the queue of alerts.</summary>
/// <param name="broker">The address that the services use.</param>
/// <param name="password">The user's password.</param>
internal sealed class AlertAccount(string broker, string password)
{
    /// <summary>The name of the password among a local instance's secrets.</summary>
    public const string SecretName = "rabbitmq-alerts";

    /// <summary>The name of the password in a secrets folder.</summary>
    public const string PasswordName = "RABBITMQ_ALERTS_PASSWORD";

    /// <summary>The variable with the URL of RabbitMQ's management API.</summary>
    public const string ManagementName = "ECOM_RABBITMQ_MANAGEMENT";

    private const string Nothing = "^$";
    private const string AlertQueue = "^fraud-alerts$";

    private readonly BrokerAddress _broker = BrokerAddress.Parse(broker);

    public string User => _broker.AlertUser;

    public string Password => password;

    /// <summary>The URL of each node with the user and password, separated by commas.</summary>
    public string Address => string.Join(',', _broker.Nodes.Select(
        node => new UriBuilder(node) { UserName = User, Password = Uri.EscapeDataString(password) }.Uri.AbsoluteUri));

    /// <summary>The permissions in the form of RabbitMQ's definitions and management API.</summary>
    public object Permissions =>
        new { user = User, vhost = _broker.VirtualHost, configure = Nothing, write = Nothing, read = AlertQueue };

    /// <summary>Returns whether the broker accepts the password.</summary>
    /// <exception cref="SetupException">The broker cannot be reached.</exception>
    public async Task<bool> CanConnectAsync(CancellationToken cancellation)
    {
        try
        {
            var factory = BrokerAddress.Parse(Address).CreateFactory();
            await using var connection = await factory.CreateConnectionAsync(cancellation);
            return true;
        }
        catch (BrokerUnreachableException failure)
        {
            return failure.InnerException is AuthenticationFailureException or OperationInterruptedException
                ? false
                : throw new SetupException("RabbitMQ cannot be reached. Check ./ecom status.", failure);
        }
    }

    /// <summary>Creates or replaces the user, unless the broker already accepts the password.</summary>
    /// <param name="management">The URL of the management API. If it has no user, the services' user signs in.</param>
    /// <param name="cancellation">Cancels the requests.</param>
    /// <exception cref="SetupException">The broker cannot be reached, or rejects a request.</exception>
    public async Task EnsureAsync(Uri management, CancellationToken cancellation)
    {
        if (await CanConnectAsync(cancellation))
        {
            return;
        }

        var login = management.UserInfo.Length > 0 ? management.UserInfo : _broker.Nodes[0].UserInfo;
        using var http = new HttpClient { BaseAddress = management, Timeout = TimeSpan.FromSeconds(30) };
        http.DefaultRequestHeaders.Authorization = new AuthenticationHeaderValue(
            "Basic", Convert.ToBase64String(Encoding.UTF8.GetBytes(Uri.UnescapeDataString(login))));
        try
        {
            // Deleting a user closes its connections. Changing its password does not.
            using var deleted = await http.DeleteAsync($"api/users/{User}", cancellation);
            if (deleted.StatusCode != HttpStatusCode.NotFound)
            {
                deleted.EnsureSuccessStatusCode();
            }

            await PutAsync($"api/users/{User}", new { password, tags = "" });
            await PutAsync($"api/permissions/{Uri.EscapeDataString(_broker.VirtualHost)}/{User}", Permissions);
        }
        catch (Exception failure) when (failure is HttpRequestException or { InnerException: TimeoutException })
        {
            throw new SetupException(
                $"The RabbitMQ user {User} was not updated. {ManagementName} must be the URL of the management API, "
                + $"with an administrator's name and password. {failure.Message}",
                failure);
        }

        async Task PutAsync(string path, object body)
        {
            using var response = await http.PutAsJsonAsync(path, body, cancellation);
            response.EnsureSuccessStatusCode();
        }
    }
}
