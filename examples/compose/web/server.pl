use strict;
use IO::Socket::INET;

$SIG{PIPE} = 'IGNORE';
my $server = IO::Socket::INET->new(LocalPort => 8000, Listen => 16, ReuseAddr => 1) or die "Cannot listen: $!";
while (my $client = $server->accept) {
    next unless defined <$client>;    # A health check sends nothing.
    while (<$client>) { last if /^\r?$/ }
    open my $psql, '-|', 'psql', '-qAtc', 'insert into visits default values; select count(*) from visits', $ENV{DATABASE_URL};
    my $count = <$psql>;
    print $client $count ? "HTTP/1.0 200 OK\r\n\r\nVisit $count" : "HTTP/1.0 503 Unavailable\r\n\r\nNo database\n";
}
