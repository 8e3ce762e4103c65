namespace Ecom.Cli.Simulator;

/// <summary>Makes genuine customers share IP addresses, devices and cards, as fraud rings do.</summary>
/// <remarks>It uses separate random streams, so it does not affect visits or purchases.</remarks>
internal static class Neighbourhood
{
    private const double HomeChance = 0.12;
    private const double SharedDeviceChance = 0.4;
    private const double SharedCardChance = 0.25;
    private const int CustomersPerOffice = 60;

    /// <summary>
    /// Groups about three in ten customers into homes of two to four, and assigns five to twenty to each office or
    /// café.
    /// </summary>
    /// <returns>The places.</returns>
    public static IReadOnlyList<SharedPlace> AssignPlaces(int seed, IReadOnlyList<Customer> customers)
    {
        Customer[] known = [.. customers.Where(customer => customer.Id is not null)];
        return [.. Homes(new RandomStream(seed, "homes"), known), .. Offices(new RandomStream(seed, "offices"), known)];
    }

    private static IEnumerable<SharedPlace> Homes(RandomStream random, Customer[] known)
    {
        for (var at = 0; at < known.Length; at++)
        {
            if (!random.Chance(HomeChance))
            {
                continue;
            }

            Customer[] family = [.. known.Skip(at).Take(random.Int(2, 5))];
            var ip = CustomerGenerator.NewIp(random);
            foreach (var member in family)
            {
                member.Household = ip;
                member.Devices = [.. member.Devices.Select(device => device with { Ip = ip })];
            }

            ShareDevice(random, family);
            if (family.Length > 1 && random.Chance(SharedCardChance))
            {
                family[1].Cards = [family[0].Cards[0], .. family[1].Cards.Skip(1)];
            }

            at += family.Length - 1;
            yield return new SharedPlace(ip, IsOffice: false, [.. family.Select(member => member.Id!)]);
        }
    }

    // Each member uses their own browser.
    private static void ShareDevice(RandomStream random, Customer[] family)
    {
        if (!random.Chance(SharedDeviceChance))
        {
            return;
        }

        foreach (var member in family.Skip(1).Where((_, index) => index == 0 || random.Chance(0.5)))
        {
            var own = member.Devices[0];
            member.Devices =
            [
                family[0].Devices[0] with { AnonymousId = own.AnonymousId }, .. member.Devices.Skip(1),
            ];
        }
    }

    private static IEnumerable<SharedPlace> Offices(RandomStream random, Customer[] known)
    {
        for (var office = 0; office < known.Length / CustomersPerOffice; office++)
        {
            var ip = CustomerGenerator.NewIp(random);
            var staff = Enumerable.Range(0, random.Int(5, 21)).Select(_ => random.Pick(known)).Distinct().ToArray();
            foreach (var customer in staff)
            {
                customer.Devices = [.. customer.Devices.SkipLast(1), customer.Devices[^1] with { Ip = ip }];
            }

            yield return new SharedPlace(ip, IsOffice: true, [.. staff.Select(customer => customer.Id!)]);
        }
    }
}
